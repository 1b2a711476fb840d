using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Core;

public sealed class PlainTextTests
{
    [Theory]
    [InlineData("<script>alert('x')</script>", "<script>alert('x')</script>")]
    [InlineData("  共产党员  ", "共产党员")]
    [InlineData("a\u202Egnp.exe", "agnp.exe")]
    [InlineData("a\u200Bb\u0000c", "abc")]
    [InlineData("换\u3164届\u115F", "换届")]
    [InlineData("👨‍👩‍👧", "👨‍👩‍👧")]
    [InlineData("换\u200C届\uFFFF\U000E0080", "换届")]
    public void Text_stays_text_without_what_deceives_the_eye(string typed, string clean) =>
        Assert.Equal(clean, PlainText.Clean(typed));

    [Theory]
    [InlineData("补助标准\t300\t5人", "补助标准 300 5人", "补助标准 300 5人")]
    [InlineData("1\n2\r3\r\n4", "1 2 3 4", "1\n2\n3\n4")]
    [InlineData("1\u20282\v3\u20294\f5\u00856", "1 2 3 4 5 6", "1\n2\n3\n4\n5\n6")]
    public void What_was_apart_stays_apart(string typed, string line, string lines) =>
        Assert.Equal((line, lines), (PlainText.Clean(typed), PlainText.Clean(typed, lines: true)));

    [Theory]
    [InlineData("刘\uE863")]
    [InlineData("刘\U000323B0")]
    [InlineData("葛\U000E0100")]
    public void A_rare_character_stays_in_a_name(string name) =>
        Assert.Equal((name, name), (PlainText.Clean(name), RosterWords.ToName(name)));

    [Theory]
    [InlineData("\U0001FAEA")]
    [InlineData("\u182C\u1820\u1837\u180E\u1820")]
    [InlineData("\u0647\u200C\u0627")]
    public void New_emoji_and_the_spelling_of_other_scripts_stay(string text) =>
        Assert.Equal(text, PlainText.Clean(text));

    [Theory]
    [InlineData("\u200D")]
    [InlineData("\u2800")]
    [InlineData("\uFE0F \u200D\n\u2800\u3000")]
    [InlineData("\u034F\u17B4\u180B\U000E0100\u0301")]
    [InlineData("\u3164\uFFFC\U0001D159")]
    public void A_text_in_which_nothing_can_be_seen_is_empty(string typed)
    {
        Assert.Equal(("", ""), (PlainText.Clean(typed), PlainText.Clean(typed, lines: true)));
        Assert.Contains("好", PlainText.Clean($"{typed}好"));
    }

    [Theory]
    [InlineData("食堂加一个窗口。", " 食堂，加一個窗口！\u2800", true)]
    [InlineData("Wi-Fi 1.5 倍", "ｗｉｆｉ１．５倍", true)]
    [InlineData("推迟1.5小时", "推迟15小时", false)]
    [InlineData("+1", "-1", false)]
    [InlineData("👍", "👎", false)]
    [InlineData("？", "！", false)]
    public void Texts_have_one_wording_if_only_their_form_differs(string one, string other, bool isSame) =>
        Assert.Equal(isSame, Folded.Wording(one) == Folded.Wording(other));

    [Fact]
    public void Lines_survive_where_they_are_allowed() => Assert.Equal("a\nb", PlainText.Clean("a\r\nb", lines: true));

    [Fact]
    public void A_tower_of_combining_marks_is_cut() =>
        Assert.Equal(9, PlainText.CodePoints(PlainText.Clean("a" + new string('\u0301', 10_000))));

    [Theory]
    [InlineData("\u200B")]
    [InlineData("\u202E")]
    [InlineData("\u200D")]
    public void Marks_do_not_pile_up_behind_signs_that_show_nothing(string between)
    {
        var tower = "a" + string.Concat(Enumerable.Repeat(new string('\u0301', 8) + between, 100));

        Assert.Equal(8, PlainText.Clean(tower).Count(static c => c == '\u0301'));
    }

    [Fact]
    public void A_lone_surrogate_becomes_the_replacement_character() =>
        Assert.Equal("a\uFFFDb", PlainText.Clean("a\uD83Db"));

    [Fact]
    public void Limits_count_code_points() => Assert.Equal(2, PlainText.CodePoints("😀党"));
}
