// Checks the page for low contrast, horizontal overflow, cut values or commands, hidden image tags, cut messages, and controls without an accessible name. Returns a list of problems.
(() => {
  const canvas = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  const parse = (colour) => {
    canvas.clearRect(0, 0, 1, 1);
    canvas.fillStyle = colour;
    canvas.fillRect(0, 0, 1, 1);
    return [...canvas.getImageData(0, 0, 1, 1).data];
  };
  const over = ([r, g, b, a], [R, G, B]) => [r, g, b].map((v, i) => (v * a + [R, G, B][i] * (255 - a)) / 255);
  const behind = (element) => {
    if (!element) return parse(matchMedia("(prefers-color-scheme: dark)").matches ? "black" : "white");
    const own = parse(getComputedStyle(element).backgroundColor);
    return own[3] === 255 ? own : over(own, behind(element.parentElement));
  };
  const luminance = (colour) => {
    const [r, g, b] = colour.slice(0, 3).map((v) => (v / 255 <= 0.04045 ? v / 255 / 12.92 : ((v / 255 + 0.055) / 1.055) ** 2.4));
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const complaints = new Set();
  let texts = 0;
  for (const element of document.body.querySelectorAll("*")) {
    const style = getComputedStyle(element);
    const text = [...element.childNodes].filter((n) => n.nodeType === Node.TEXT_NODE).map((n) => n.data.trim()).join("");
    if (!text || element.tagName === "SCRIPT" || !element.checkVisibility({ visibilityProperty: true })) continue;
    texts++;
    const background = behind(element);
    const [a, b] = [luminance(over(parse(style.color), background)), luminance(background)].sort((x, y) => y - x);
    const ratio = (a + 0.05) / (b + 0.05);
    const size = parseFloat(style.fontSize);
    const large = size >= 24 || (size >= 18.66 && style.fontWeight >= 700);
    if (ratio < (large ? 3 : 4.5)) complaints.add(`contrast ${ratio.toFixed(2)} of ${element.tagName}.${element.className} "${text.slice(0, 30)}"`);
  }
  if (texts < 10) complaints.add(`only ${texts} text elements are visible`);
  if (document.documentElement.scrollWidth > innerWidth) complaints.add(`the page is ${document.documentElement.scrollWidth}px wide, but the viewport only ${innerWidth}px`);
  for (const element of document.querySelectorAll("a, button, input, summary")) {
    if (element.checkVisibility() && !(element.textContent.trim() || element.ariaLabel || element.labels?.length)) complaints.add(`${element.outerHTML} has no accessible name`);
  }
  for (const element of document.querySelectorAll(".command code, td[data-is] code:not(.image)")) {
    if (element.scrollWidth > element.clientWidth) complaints.add(`"${element.textContent}" is cut`);
  }
  for (const tag of document.querySelectorAll(".image .tag")) {
    const edge = (tag.closest(".scroll") ?? document.body).getBoundingClientRect().right;
    if (tag.getBoundingClientRect().right > edge + 1 || tag.scrollWidth > tag.clientWidth + 1) complaints.add(`the tag of "${tag.textContent}" is out of view`);
  }
  for (const message of document.querySelectorAll(".long")) {
    if (message.scrollHeight > message.clientHeight + 1) complaints.add(`"${message.textContent}" is cut`);
  }
  return [...complaints];
})();
