import theme from 'vitepress/theme-without-fonts';
import './style.css';

// A screenshot is hard to read at the width of the text, so a click opens it in full size.
function openPicture({ target }) {
  if (target.matches('main img')) window.open(target.src);
}

/** A factor for the score of a search result: whole pages come before their sections, and guides before the rest. */
function boostDocument(link, _term, { titles }) {
  const section = link.includes('/internals/') ? 0.4 : link.includes('/reference/') ? 0.6 : 1;
  return titles.length ? section : 3 * section;
}

export default {
  extends: theme,
  enhanceApp({ siteData }) {
    // A function in config.js would reach the browser through eval, which the broker's security policy forbids.
    siteData.value.themeConfig.search.options.miniSearch.searchOptions.boostDocument = boostDocument;
    if (!import.meta.env.SSR) document.addEventListener('click', openPicture);
  },
};
