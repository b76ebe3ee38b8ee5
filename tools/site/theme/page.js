/** Shows the current page in the navigation, and draws the diagrams in the reader's color scheme. */
const menu = document.querySelector('#site-menu');
menu.scrollTop = (menu.querySelector('[aria-current]')?.offsetTop ?? 0) - menu.clientHeight * 0.7;
document.querySelector('.outline details')?.toggleAttribute('open', matchMedia('(width >= 80rem)').matches);

const dark = matchMedia('(prefers-color-scheme: dark)');
const diagrams = [...document.querySelectorAll('.language-mermaid')].map((code) => [
  code.parentElement,
  code.textContent,
]);

async function drawDiagrams() {
  window.mermaid.initialize({
    startOnLoad: false,
    layout: 'elk',
    look: 'classic',
    theme: dark.matches ? 'dark' : 'neutral',
  });
  for (const [index, [frame, text]] of diagrams.entries()) {
    frame.innerHTML = (await window.mermaid.render(`diagram-${index}`, text)).svg;
    // A wide diagram scrolls instead of shrinking until its labels are unreadable.
    frame.firstChild.style.minWidth = `${frame.firstChild.viewBox.baseVal.width * 0.55}px`;
  }
}

if (diagrams.length > 0) {
  await drawDiagrams();
  document.querySelector(':target')?.scrollIntoView();
  dark.addEventListener('change', drawDiagrams);
}
