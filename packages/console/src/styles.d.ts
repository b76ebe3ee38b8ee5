/** Allows importing style sheets, which the bundler resolves. */
declare module '*.css';
