using Platform.Core;
using Platform.Organisation;

namespace Web.Tests.Organisation;

/// <summary>What a chosen password is told, by somebody who knows the member.</summary>
[Trait("Database", "Both")]
public sealed class PasswordPolicyTests
{
    private static readonly Profile Member = new(
        "m-1",
        "1101082019070000041",
        "曾小明",
        Category.Full,
        Relation.Registered,
        "13817294605",
        null,
        "zh-CN",
        "b-1",
        "/b-0/b-1/"
    )
    {
        Line =
        [
            new("b-0", NodeKind.Committee, "集团党委"),
            new("b-2", NodeKind.GeneralBranch, "人力资源党总支"),
            new("b-1", NodeKind.Branch, "研发党支部"),
        ],
    };

    private readonly PasswordPolicy _policy = new();

    [Theory]
    [InlineData("zengxiaoming123")]
    [InlineData("Xiaoming2024")]
    [InlineData("zengxm12345")]
    [InlineData("z3ngxiaoming!")]
    [InlineData("13817294605")]
    [InlineData("１３８１７２９４６０５")]
    [InlineData("abc17294605")]
    [InlineData("1101082019070000041")]
    [InlineData("0000041000")]
    [InlineData("yanfa202601")]
    [InlineData("研发党支部研发党支部一")]
    [InlineData("renliziyuan2026")]
    [InlineData("RenLiZiYuan#1")]
    [InlineData("ren-li-zi-yuan-kq7")]
    [InlineData("人力资源人力资源26xq")]
    public void Name_phone_number_and_unit_are_no_password(string password) =>
        Assert.Equal(AccountRefusals.PasswordPersonal, _policy.Advise(password, Member));

    [Theory]
    [InlineData("1234567890", "password.pattern")]
    [InlineData("aaaaaaaaaaaa", "password.pattern")]
    [InlineData("abababababab", "password.pattern")]
    [InlineData("asdfghjkl;", "password.pattern")]
    [InlineData("zhangsan123", "password.pattern")]
    [InlineData("Password12", "password.common")]
    [InlineData("woaini1314520", "password.common")]
    [InlineData("dangyuanwoaini", "password.common")]
    [InlineData("kurz", "password.length")]
    public void What_many_others_take_is_refused_too(string password, string rule) =>
        Assert.Equal(rule, _policy.Advise(password, Member)?.Rule);

    [Theory]
    [InlineData("a long new password")]
    [InlineData("hongcha-xueshan-luotuo")]
    [InlineData("我喜欢在春天去爬山")]
    [InlineData("tmgs-kqwx-82")]
    public void Three_unrelated_words_will_do(string password) =>
        Assert.Null(_policy.Advise(password + (password.Length < 10 ? "吧" : ""), Member));

    [Fact]
    [Trait("Category", "Timed")]
    public void The_longest_password_is_judged_like_its_first_half()
    {
        var began = TimeProvider.System.GetTimestamp();
        var longest = string.Concat(Enumerable.Repeat("@4$5!1|7+", 20))[..PasswordPolicy.Longest];
        var advice = _policy.Advise(longest, Member);
        Timing.Aim(TimeProvider.System.GetElapsedTime(began), seconds: 5);
        Assert.Equal(_policy.Advise(longest[..(longest.Length / 2)], Member), advice);
    }
}
