
// The command sends the page anew after each change. Only what differs is replaced: so the focus, what is unfolded and chosen, and
// the place in the page stay.
"use strict";
const userState = ["open", "checked", "hidden"];
const patchNode = (now, next) => {
  if (now.isEqualNode(next)) return;
  if (now.nodeType !== Node.ELEMENT_NODE || now.nodeName !== next.nodeName) return now.replaceWith(next);
  for (const { name } of [...now.attributes]) if (!next.hasAttribute(name) && !userState.includes(name)) now.removeAttribute(name);
  for (const { name, value } of next.attributes) if (!userState.includes(name)) now.setAttribute(name, value);
  const old = [...now.childNodes], fresh = [...next.childNodes];
  let end = null;
  while (old.length && fresh.length && old.at(-1).isEqualNode(fresh.at(-1))) {
    end = old.pop();
    fresh.pop();
  }
  fresh.forEach((node, i) => (i < old.length ? patchNode(old[i], node) : now.insertBefore(node, end)));
  old.slice(fresh.length).forEach((node) => node.remove());
};

// A row of the list stays if it has each word of the filter.
const filter = () => {
  const words = document.getElementById("search")?.value.toLowerCase().split(/\s+/) ?? [];
  for (const row of document.querySelectorAll("#list tbody tr")) row.hidden = !words.every((word) => row.textContent.toLowerCase().includes(word));
};
document.addEventListener("input", filter);

const sheet = new CSSStyleSheet(); // more managers need more rules
document.adoptedStyleSheets = [sheet];
const show = (text) => {
  const next = new DOMParser().parseFromString(text, "text/html");
  next.querySelector("script").remove();
  document.title = next.title;
  sheet.replaceSync(next.querySelector("style").textContent);
  patchNode(document.body, next.body);
  filter();
};

// A page that nobody looks at needs no news.
let events;
const listen = () => {
  events?.close();
  if (document.hidden) return;
  events = new EventSource(location.pathname);
  events.onmessage = (event) => show(JSON.parse(event.data));
  events.onopen = () => (document.getElementById("ended").hidden = true);
  events.onerror = () => (document.getElementById("ended").hidden = false);
};
document.addEventListener("visibilitychange", listen);
listen();

document.addEventListener("click", async ({ target }) => {
  if (!target.matches(".command button")) return;
  await navigator.clipboard.writeText(target.previousElementSibling.textContent);
  target.textContent = "Copied";
  setTimeout(() => (target.textContent = "Copy"), 1500);
});
