using System.Text.RegularExpressions;

namespace Platform.Core;

/// <summary>
/// What people call somebody instead of the full name, such as 熊书记, 王主任 or 老张. It is folded, as are the texts that it
/// is looked for in.
/// </summary>
/// <param name="Posts">
/// Its bearer holds or has held one of these. None: the title is no post that the hub knows, so it fits everybody of
/// that surname.
/// </param>
public sealed partial record Appellation(string Text, Role[] Posts)
{
    private static readonly string[] LongSurnames =
    [
        "欧阳",
        "司马",
        "上官",
        "诸葛",
        "司徒",
        "夏侯",
        "皇甫",
        "令狐",
        "慕容",
        "东方",
        "尉迟",
        "公孙",
        "端木",
        "南宫",
        "长孙",
        "宇文",
    ];
    private static readonly Role[] Secretaries = [Role.Secretary, Role.Deputy];

    /// <summary>A deputy is addressed as 书记 too.</summary>
    public static readonly Appellation[] Titles =
    [
        new("书记", [.. Secretaries, Role.DisciplineSecretary]),
        new("支书", Secretaries),
        new("副书记", [Role.Deputy]),
        new("委员", Rights.CommitteeRoles),
        new("组织委员", [Role.Organisation]),
        new("宣传委员", [Role.Publicity]),
        new("纪检", [Role.Discipline, Role.DisciplineSecretary]),
        new("纪检委员", [Role.Discipline]),
        new("纪委书记", [Role.Discipline, Role.DisciplineSecretary]),
        new("纪委", [Role.Discipline, Role.DisciplineSecretary]),
        .. "主任 副主任 经理 总 副总 董事长 部长 处长 科长 局长 厂长 校长 院长 组长 主席 会计 指导员 老师 师傅 同志 某"
            .Split(' ')
            .Select(static it => new Appellation(it, [])),
    ];

    /// <summary>Empty for a name that is not written in Chinese.</summary>
    public static string SurnameOf(string name) =>
        Folded.Get(name) is [>= '\u3400', _, ..] folded
            ? folded[
                ..(char.IsSurrogate(folded[0]) || (folded.Length > 2 && LongSurnames.Contains(folded[..2])) ? 2 : 1)
            ]
            : "";

    /// <summary>All that somebody of this name may be called, beginning with the name itself.</summary>
    public static IEnumerable<Appellation> GetAll(string name)
    {
        var (full, surname) = (Folded.Get(name), SurnameOf(name));
        Appellation[] familiar = surname is ""
            ? []
            :
            [
                new($"老{surname}", []),
                new($"小{surname}", []),
                .. Titles.Select(it => it with { Text = surname + it.Text }),
                // In the Party, a given name of two characters takes a title too.
                .. full[surname.Length..] is { Length: > 1 } given
                    ? [new($"{given}书记", Secretaries), new($"{given}同志", [])]
                    : Array.Empty<Appellation>(),
            ];
        return full is "" ? [] : familiar.Prepend(new Appellation(full, []));
    }

    /// <summary>The texts of those that fit somebody who holds or has held these posts.</summary>
    public static string[] Fitting(string name, IEnumerable<Role> posts) =>
        [.. GetAll(name).Where(it => it.Posts is [] || it.Posts.Intersect(posts).Any()).Select(static it => it.Text)];

    /// <summary>
    /// Whether what was typed for a name is this post: 人事处书记 at the node of that name, or 支部书记 alone at the unit in
    /// question.
    /// </summary>
    public static bool IsPost(string folded, Role post, string nodeName, bool inQuestion) =>
        Titles
            .Where(it => it.Posts.Contains(post) && folded.EndsWith(it.Text, StringComparison.Ordinal))
            .Select(it => Body().Replace(folded[..^it.Text.Length], ""))
            .Any(unit =>
                unit is ""
                    ? inQuestion
                    : unit.Length > 1
                        && Body().Replace(Folded.Get(nodeName), "").Contains(unit, StringComparison.Ordinal)
            );

    /// <summary>The folded parts of a field into which people may have typed several names.</summary>
    public static IEnumerable<string> Apart(string typed) => Between().Split(typed).Append(typed).Select(Folded.Get);

    public static bool AnyIn(string folded, string[] appellations) =>
        Array.Exists(appellations, it => folded.Contains(it, StringComparison.Ordinal));

    /// <summary>
    /// Folds a text, without the titles by which it greets or thanks somebody: 「赵书记您好」 is written to her, not about
    /// her.
    /// </summary>
    public static string Naming(string text) => Greeting().Replace(Folded.Get(text), " ");

    [GeneratedRegex(
        "(书记|委员|主任|老师|同志)(?=[您你]好(?!意思))|(?<=(谢谢|感谢|请问|尊敬的).)(书记|委员|主任|老师|同志)"
    )]
    private static partial Regex Greeting();

    [GeneratedRegex("党?总支部?|党?支部|党工?委|^本|^我们|的$")]
    private static partial Regex Body();

    [GeneratedRegex(@"[\s、,，;；/()（）]+")]
    private static partial Regex Between();
}
