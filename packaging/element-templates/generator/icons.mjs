// The icons that the Modeler and the console draw on an element with a template. They are Skep's own, and no provider's logo.

/** White lines on a colored square, which show on any background. */
function icon(color, path) {
  const svg =
    `<svg xmlns="http://www.w3.org/2000/svg" width="18" height="18" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${color}"/>` +
    `<path d="${path}" fill="none" stroke="#fff" stroke-width="1.7" stroke-linecap="round" stroke-linejoin="round"/></svg>`;
  return { contents: `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}` };
}

const ENVELOPE = 'M5 7h14v10H5zM5 8l7 5 7-5';

export const ICONS = {
  rest: icon('#17658a', 'M12 5a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM5 12h14M12 5c-4 4-4 10 0 14 4-4 4-10 0-14z'),
  graphql: icon('#a3286f', 'M10 6C6 6 9 12 5 12c4 0 1 6 5 6M14 6c4 0 1 6 5 6-4 0-1 6-5 6'),
  message: icon('#4d6b52', 'M19 5L5 11l5 3 3 5zM10 14l9-9'),
  email: icon('#7c5200', ENVELOPE),
  sendgrid: icon('#17658a', ENVELOPE),
  slack: icon('#6b3a8c', 'M5 6h14v9h-7l-4 4v-4H5z'),
  webhook: icon('#b3541e', 'M13 4l-6 9h5l-1 7 6-9h-5z'),
  agent: icon('#5145b5', 'M12 4l2 6 6 2-6 2-2 6-2-6-6-2 6-2z'),
  mcp: icon('#5145b5', 'M9 5v4M15 5v4M7 9h10v2a5 5 0 0 1-10 0zM12 16v3'),
};
