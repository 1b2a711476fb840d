export default {
  title: '讨论',
  none: '还没有话题。你所在的组织和上级组织的话题会列在这里。',
  open: '发起话题',
  send: '发布',
  subject: '标题',
  text: '内容',
  reach: '这个组织和它下面的所有人都能看到、回复。',
  newTitle: '新的标题',
  readers: '{node}及其下属组织的人都能看到。',
  replies: '{n} 条回复',
  reply: '说说你的看法',
  takeBackLine: '所有人都不再看到这一条。',
}
