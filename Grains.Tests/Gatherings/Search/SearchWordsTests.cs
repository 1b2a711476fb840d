using Modules.Meetings;
using Platform.Core;

namespace Grains.Tests.Gatherings;

public sealed class SearchWordsTests
{
    [Theory]
    [InlineData("党费", "本月黨費请在25日前交")]
    [InlineData("黨費", "党费")]
    [InlineData("abc 123", "表ＡＢＣ１２３号")]
    [InlineData("１００％", "到会率100%")]
    [InlineData("%", "到会率100%")]
    [InlineData("😀", "好😀")]
    [InlineData("xls", "排班表.XLSX")]
    [InlineData("党费　缴纳", "缴纳时间不变，党费标准见附件")]
    [InlineData("a_b", "文件a_b.txt")]
    [InlineData("\"不等\"", "他说\"不等\"")]
    [InlineData("*.md", "所有 *.md 文件")]
    [InlineData("𠮷野", "在𠮷野家开会")]
    public void What_reads_the_same_is_found(string words, string text)
    {
        var looked = SearchWords.From(words)!;
        Assert.True(looked.StandIn(text));
        Assert.Empty(looked.Keys.Except(SearchWords.KeysOf(Folded.Whole(text).Text)));
        Assert.Equal(text, string.Concat(looked.Show(text)));
    }

    [Theory]
    [InlineData("党费缴", "党费涨了，学费缴纳照旧")]
    [InlineData("党费 退休", "党费")]
    [InlineData("党费", "建党。费用")]
    [InlineData("100%", "100元")]
    [InlineData("a_b", "axb")]
    [InlineData("党%费", "党员交党费")]
    [InlineData("\"党费\"", "党费")]
    public void Each_word_stands_there_as_it_was_typed(string words, string text) =>
        Assert.False(SearchWords.From(words)!.StandIn(text));

    [Theory]
    [InlineData("")]
    [InlineData("党")]
    [InlineData("党费 交")]
    [InlineData("𠮷")]
    [InlineData("\u200B\u202E党")]
    public void A_word_of_one_Han_character_is_none(string words) => Assert.Null(SearchWords.From(words));

    [Fact]
    public void The_part_with_the_first_word_is_shown_and_every_second_piece_is_a_word()
    {
        var words = SearchWords.From("党费 时间")!;
        Assert.Equal(["本月", "黨費", "的缴纳", "时间", "不变"], words.Show("本月黨費的缴纳时间不变"));
        Assert.Equal(["", "党费", ""], [.. words.Show("党费"), ""]);
        var far = words.Show($"{new string('一', 500)}\n党费{string.Concat(Enumerable.Repeat("😀", 300))}");
        Assert.Equal(["…", "党费"], far[..2]);
        Assert.Equal('…', far[^1][^1]);
        Assert.InRange(string.Concat(far).Length, 60, 100);
        Assert.DoesNotContain(
            '\uFFFD',
            System.Text.Encoding.UTF8.GetString(System.Text.Encoding.UTF8.GetBytes(string.Concat(far)))
        );
    }
}
