/** The bundler takes style sheets by their path. */
declare module '*.css';
