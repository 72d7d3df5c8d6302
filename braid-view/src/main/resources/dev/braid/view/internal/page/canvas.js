// Shared canvas helpers for high-DPI rendering and for reading colors from the style sheet.

const PRINTED = 3;  // the pixel ratio for printing

/** Returns an object that looks up colors by their CSS variable names. */
export function colors() {
  const style = getComputedStyle(document.documentElement);
  return new Proxy({}, { get: (_, name) => style.getPropertyValue(`--${name}`).trim() });
}

/** Sets a canvas's height, matches its resolution to the screen, clears it, and returns its 2D context. */
export function prepare(canvas, height) {
  const density = document.querySelector('.printing') ? PRINTED : devicePixelRatio;
  const wide = Math.round(canvas.clientWidth * density), tall = Math.round(height * density);
  canvas.style.height = `${height}px`;
  if (canvas.width !== wide) canvas.width = wide;  // assigning the size is slow even if it is unchanged
  if (canvas.height !== tall) canvas.height = tall;
  const pen = canvas.getContext('2d');
  pen.setTransform(density, 0, 0, density, 0, 0);
  pen.clearRect(0, 0, canvas.width, canvas.height);
  return pen;
}

export function box(pen, color, x, y, width, height) {
  pen.fillStyle = color;
  pen.fillRect(x, y, width, height);
}
