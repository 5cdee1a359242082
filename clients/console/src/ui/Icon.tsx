// Line icons on a grid of 24 units. They are decoration: the text next to an icon, or a label, names the control.
const PATHS = {
  overview: 'M4 11l8-7 8 7v9h-5v-6H9v6H4z',
  incidents: 'M12 4l9 16H3zM12 10v4M12 17v.5',
  instances: 'M9 6h11M9 12h11M9 18h11M4 6h1M4 12h1M4 18h1',
  processes: 'M3 4h8v6H3zM13 14h8v6h-8zM7 10v7h6',
  tasks: 'M4 4h16v16H4zM8 12l3 3 5-6',
  decisions: 'M3 5h18v14H3zM3 10h18M3 14.5h18M10 5v14',
  workers: 'M7 7h10v10H7zM10 3v4M14 3v4M10 17v4M14 17v4M3 10h4M3 14h4M17 10h4M17 14h4',
  messages: 'M3 5h18v14H3zM3 6l9 7 9-7',
  timers: 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18zM12 7v5l3 2',
  analysis: 'M4 4v16h16M8 15l4-5 3 3 5-6',
  dashboard: 'M4 4h7v9H4zM15 4h5v4h-5zM15 12h5v8h-5zM4 17h7v3H4z',
  operations: 'M12 3l9 5-9 5-9-5zM3 12.5l9 5 9-5M3 16.5l9 5 9-5',
  audit: 'M5 3h10l4 4v14H5zM9 11h6M9 15h6',
  cluster: 'M3 4h18v6H3zM3 14h18v6H3zM7 7h1M7 17h1',
  access: 'M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4',
  erasure: 'M9 20l-5-5L15 4l6 6-10 10zM9 10l6 6M9 20h11',
  guide: 'M12 7L3 5v13l9 2 9-2V5zM12 7v13',
  search: 'M11 4a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM16 16l5 5',
  calendar: 'M4 6h16v14H4zM4 11h16M8 3v4M16 3v4',
  menu: 'M4 6h16M4 12h16M4 18h16',
  copy: 'M9 9h11v11H9zM15 5V4H4v11h1',
  edit: 'M4 20l1-5L16 4l4 4L9 19zM13.5 6.5l4 4',
  previous: 'M15 6l-6 6 6 6',
  next: 'M9 6l6 6-6 6',
  sidebar: 'M3 4h18v16H3zM9 4v16',
  maximize: 'M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5',
  minimize: 'M9 4v5H4M20 9h-5V4M15 20v-5h5M4 15h5v5',
};

export type IconName = keyof typeof PATHS;

export const Icon = ({ name }: { name: IconName }) => (
  <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={PATHS[name]} />
  </svg>
);
