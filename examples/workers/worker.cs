// Completes the pay-out jobs of examples/expense over REST, with .NET 10: dotnet run worker.cs
#:property PublishAot=false
#:property UseAppHost=false
using System.Net.Http.Json;
using System.Text.Json.Nodes;

using var http = new HttpClient { BaseAddress = new Uri("http://localhost:8080/v2/") };

while (true)
{
    // Waits up to ten seconds for a job.
    using var response = await http.PostAsJsonAsync("jobs/activation", new { type = "pay-out", timeout = 60_000, maxJobsToActivate = 1 });
    var activated = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonObject>();
    foreach (var job in activated!["jobs"]!.AsArray())
    {
        Console.WriteLine($"Paying {job!["variables"]!["amount"]} EUR");
        using var result = await http.PostAsJsonAsync($"jobs/{job["jobKey"]}/completion", new { variables = new { paid = true } });
        // For example, the instance was canceled in the meantime.
        if (!result.IsSuccessStatusCode) Console.WriteLine(await result.Content.ReadAsStringAsync());
    }
}
