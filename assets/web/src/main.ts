// The way in: styles, theme, router, session, then the page.
import { mount } from 'svelte';
import App from './App.svelte';
import { rememberDemoKey } from './lib/demoKey.ts';
import { loadLanguage, offerReload } from './lib/pageLanguage.ts';
import { pageAfterSignOn } from './lib/signOn.ts';
import { go, listen } from './router.svelte.ts';
import { load, watch } from './session.svelte.ts';
import { addFont } from './ui/styles/font.ts';
import './ui/styles/tokens.css';
import './ui/styles/base.css';
import './ui/styles/print.css';
import { apply } from './theme.svelte.ts';

addFont();
apply();
rememberDemoKey();
listen();
const next = pageAfterSignOn();
if (next) go(next, { replace: true });
watch();

void loadLanguage().then(() => {
  void load();
  const target = document.getElementById('app');
  if (target) mount(App, { target });
}, offerReload);
