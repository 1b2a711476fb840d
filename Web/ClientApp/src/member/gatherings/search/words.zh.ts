export default {
  hint: '搜索文章、心得、群聊、闪聚和文件名。多个词用空格隔开，要全部出现。',
  short: '每个词至少两个字',
  none: '没有找到“{words}”',
  noneLine: '换个说法试试。这里只搜索你能看到的内容。',
  kinds: { article: '文章', reflection: '心得', chat: '群聊', gathering: '闪聚' },
}
