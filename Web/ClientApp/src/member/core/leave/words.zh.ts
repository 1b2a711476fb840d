export default {
  title: '即将离开本站',
  leads: '这个链接通向：',
  disguised: '网址写作“{written}”，含有容易混淆的字符，可能是仿冒网站。',
  unknown: '不认识这个网站，就关掉本页，不要在那里填写账号或密码。',
  go: '继续前往',
  wrong: '这个链接打不开',
  only: '只能打开以 https:// 开头的网址。',
}
