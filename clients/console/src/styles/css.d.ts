// Style sheets are imported for their effect, except those that `useSheet` takes.
declare module '*.css';
