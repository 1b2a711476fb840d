/** Characters that are read differently as a surname, each with one that sorts as that surname is spoken. */
const SURNAMES: Record<string, string> = {
  曾: '增',
  单: '善',
  解: '谢',
  仇: '求',
  区: '欧',
  查: '渣',
  朴: '瓢',
  翟: '宅',
  缪: '妙',
  覃: '秦',
  乐: '岳',
  沈: '审',
}

const spoken = (name: string): string => name.replace(/^./, (first) => SURNAMES[first] ?? first)

/** Compares people's names by pinyin. */
export const compareNames = (a: string, b: string): number => spoken(a).localeCompare(spoken(b), 'zh')
