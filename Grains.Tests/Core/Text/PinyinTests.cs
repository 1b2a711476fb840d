using Platform.Core;

namespace Grains.Tests.Core;

public sealed class PinyinTests
{
    [Theory]
    [InlineData("lb", "卢博", true)]
    [InlineData("lub", "卢博", true)]
    [InlineData("lubo", "卢博", true)]
    [InlineData("lu", "卢博", true)]
    [InlineData("zhsf", "张三丰", true)]
    [InlineData("zxm", "曾小明", true)]
    [InlineData("lvf", "吕芳", true)]
    [InlineData("ayglm", "阿依古丽·买买提", true)]
    [InlineData("wangzhe", "王喆", true)]
    [InlineData("bl", "卢博", false)]
    [InlineData("bo", "卢博", false)]
    [InlineData("libo", "卢博", false)]
    [InlineData("lubox", "卢博", false)]
    public void Letters_spell_a_name_from_its_surname_on(string letters, string name, bool spells) =>
        Assert.Equal(spells, Pinyin.Spells(letters, name));
}
