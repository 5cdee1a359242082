// Creates the projects of workers.test.mjs and downloads their dependencies, because the tests have no network.
import { join } from 'node:path';
import { blocks, guide, HOME, inline, read, run, SDKS, WORK, write } from './support.mjs';

const workers = guide('workers');
const testing = guide('testing');

function dependency(coordinates, scope = 'compile') {
  const [group, artifact, version] = coordinates.split(':');
  return `<dependency><groupId>${group}</groupId><artifactId>${artifact}</artifactId>
    ${version ? `<version>${version}</version>` : ''}<scope>${scope}</scope></dependency>`;
}

const pom = (dependencies, rest) => `<project><modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId><artifactId>example</artifactId><version>1</version>
  <dependencies>${dependencies.join('')}</dependencies>${rest}</project>`;

async function project(name, files, download) {
  write(join(WORK, name), files);
  await run(download, join(WORK, name));
  write(join(WORK, name), { '.mvn/maven.config': '--offline' });
}

for (const language of ['java', 'node', 'python', 'go']) await run(`skep init init-${language} --worker ${language}`);
await project('init-java', {}, 'mvn -B -q test-compile exec:help');
await project('init-node', {}, 'npm install');

await project(
  'java',
  {
    'pom.xml': pom(
      [dependency(inline(workers, 'io.camunda:camunda-client-java'))],
      `<properties><maven.compiler.release>17</maven.compiler.release></properties>
      <build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin></plugins></build>`,
    ),
    [inline(workers, 'src/main/java/')]: blocks(workers, 'java')[0],
  },
  'mvn -B -q test-compile exec:help',
);

await project(
  'spring',
  {
    'pom.xml': pom(
      [
        dependency(inline(workers, 'io.camunda:camunda-spring-boot-starter')),
        dependency(inline(testing, 'io.camunda:camunda-process-test-spring'), 'test'),
        dependency('org.springframework.boot:spring-boot-starter-test', 'test'),
      ],
      '<parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>3.5.10</version></parent>',
    ),
    'src/main/java/com/example/Expenses.java': blocks(workers, 'java')[1],
    'src/main/resources/application.yaml': blocks(workers, 'yaml')[0],
    'src/main/resources/expense.bpmn': read(HOME, 'examples/expense/expense.bpmn'),
    'src/main/resources/approval.form': read(HOME, 'examples/expense/approval.form'),
    'src/test/java/com/example/ExpensesTest.java': blocks(testing, 'java')[1],
    'src/test/resources/application.yaml': blocks(testing, 'yaml')[0],
  },
  // No test has this tag, but Surefire downloads what it needs to run one.
  'mvn -B -q test -Dgroups=absent spring-boot:help',
);

await project('node', { 'worker.mjs': blocks(workers, 'js')[0] }, inline(workers, 'npm install'));

write(join(WORK, 'python'), { 'worker.py': blocks(workers, 'python')[0] });
write(join(WORK, 'go'), { 'worker.go': blocks(workers, 'go')[0] });

if (SDKS) {
  await run('python3 -m venv .venv && .venv/bin/pip install -r requirements.txt', join(WORK, 'init-python'));
  await run(`python3 -m venv .venv && .venv/bin/${inline(workers, 'pip install')}`, join(WORK, 'python'));
  // The first build compiles Go's standard library, which takes minutes on a busy machine.
  await run('go mod tidy && go build -o /dev/null', join(WORK, 'init-go'));
  await run(`${inline(workers, 'go mod init')} && ${inline(workers, 'go get')}`, join(WORK, 'go'));
}
