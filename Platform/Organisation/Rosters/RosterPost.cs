using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>
/// One post as written: its role, and whose it is where the cell says so (a kind, or an organisation's name).
/// </summary>
public readonly record struct RosterPostWord(string Written, Role Role, NodeKind? Kind, string? Name);

/// <summary>What a cell of posts says.</summary>
/// <param name="Others">Titles that are known to be no post in Hub, such as 工会委员.</param>
/// <param name="Unknown">Words that are not known at all: a job title, or a slip of the pen.</param>
public sealed record RosterPosts(List<RosterPostWord> Posts, List<string> Others, List<string> Unknown);

/// <summary>Posts such as <c>书记兼纪检委员</c>, <c>党总支副书记</c>, <c>总部党委书记、宣传委员</c>.</summary>
public static class RosterPost
{
    private static readonly (string Ending, Role Role)[] Roles =
    [
        ("纪委书记", Role.DisciplineSecretary),
        ("党务干事", Role.Clerk),
        ("副书记", Role.Deputy),
        ("书记", Role.Secretary),
        ("组织委员", Role.Organisation),
        ("宣传委员", Role.Publicity),
        ("宣传官", Role.Publicist),
        ("财务官", Role.Finance),
        ("纪检委员", Role.Discipline),
        ("纪律检查委员", Role.Discipline),
        ("纪律委员", Role.Discipline),
        ("财务委员", Role.Finance),
        ("财务", Role.Finance),
        ("运营官", Role.Operations),
        ("运营", Role.Operations),
        ("小组组长", Role.GroupLeader),
        ("小组长", Role.GroupLeader),
        ("组长", Role.GroupLeader),
        ("委员", Role.CommitteeMember),
    ];

    /// <summary>Reads a tidied cell. A portfolio that the hub doesn't know, such as 青年委员, is a plain 委员.</summary>
    /// <param name="isParty">The column lists Party posts only. Otherwise 财务 and 运营 are somebody's job.</param>
    public static RosterPosts Read(string cell, bool isParty)
    {
        var (read, isInOtherBody) = (new RosterPosts([], [], []), false);
        foreach (var written in Parts(cell).Where(static it => !TableText.IsNothing(it) && !NoPost.IsMatch(it)))
        {
            // 组织、宣传委员 are two posts.
            var part = written is "组织" or "宣传" or "纪检" && cell.Contains('委') ? $"{written}委员" : written;
            var (ending, role) = Array.Find(Roles, known => part.EndsWith(known.Ending, StringComparison.Ordinal));
            // 团支部书记、组织委员 are both the League's, unless the column is the Party's.
            isInOtherBody =
                Body.IsMatch(part) || (isInOtherBody && part == ending && (!isParty || role == Role.CommitteeMember));
            // 机关党委财务 names whose post it is.
            var isJob =
                !isParty && ending is "运营" or "财务" && RosterPath.Split(part[..^ending.Length])[^1].Kind is null;
            var isPost = part == ending && role is Role.Clerk or Role.DisciplineSecretary;
            if (!isPost && (isInOtherBody || Elsewhere.IsMatch(part) || isJob))
            {
                read.Others.Add(written);
            }
            else if (ending is null)
            {
                read.Unknown.Add(written);
            }
            else
            {
                read.Posts.Add(Get(written, part[..^ending.Length], role));
            }
        }

        return read;
    }

    /// <summary>
    /// A 委员 whose name is no organisation's, read with the end of it as a portfolio: 劳动委员, 党总支劳动委员. Null for any other
    /// post, and for one that names an organisation only.
    /// </summary>
    public static RosterPostWord? WithoutPortfolio(RosterPostWord post) =>
        post is { Role: Role.CommitteeMember, Name: { } whose } && AnyPortfolio.Match(whose) is { Success: true } parts
            ? Get(post.Written, parts.Groups["whose"].Value, post.Role)
            : null;

    /// <summary>The post as rosters write it.</summary>
    public static string Word(Role role) =>
        role switch
        {
            Role.Secretary => "书记",
            Role.Deputy => "副书记",
            Role.Organisation => "组织委员",
            Role.Publicity => "宣传委员",
            Role.Discipline => "纪检委员",
            Role.CommitteeMember => "委员",
            Role.Finance => "财务官",
            Role.Operations => "运营官",
            Role.Publicist => "宣传官",
            Role.Instructor => "党建指导员",
            Role.Clerk => "党务干事",
            Role.DisciplineSecretary => "纪委书记",
            _ => "组长",
        };

    /// <summary>Party posts are for full members; operations and finance may be staff's.</summary>
    public static bool NeedsFullMember(Role role) =>
        role is not (Role.Operations or Role.Finance or Role.Publicist or Role.GroupLeader or Role.Clerk);

    // A space parts two posts, but not 书 记, nor an organisation from its post.
    private static IEnumerable<string> Parts(string cell)
    {
        var text = cell.Replace("组宣委员", "组织委员、宣传委员", StringComparison.Ordinal);
        foreach (var listed in Between.Split(Short.Replace(text, "支部委员")))
        {
            var begun = "";
            foreach (var word in listed.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                begun += word;
                if (
                    word.Length > 1
                    && RosterPath.Split(begun)[^1].Kind is null
                    && Body.Match(begun) is not { Success: true, Groups: [_, { Length: 0 }] }
                )
                {
                    yield return begun;
                    begun = "";
                }
            }

            yield return begun;
        }
    }

    private static RosterPostWord Get(string written, string whose, Role role) =>
        whose switch
        {
            "" when role == Role.DisciplineSecretary => new(written, role, NodeKind.Committee, null),
            "" or "专职" or "现任" => new(written, role, null, null),
            _ when role == Role.GroupLeader && written.Contains("党小组", StringComparison.Ordinal) => new(
                written,
                role,
                null,
                null
            ),
            "党委" or "党工委" => new(written, role, NodeKind.Committee, null),
            "党总支" or "总支" or "党总支部" or "总支部" => new(written, role, NodeKind.GeneralBranch, null),
            "党支部" or "支部" or "支部委员会" or "支委会" => new(written, role, NodeKind.Branch, null),
            "党小组" => new(written, role, NodeKind.Group, null),
            _ when role == Role.CommitteeMember && Portfolio.Match(whose) is { Success: true } portfolio => Get(
                written,
                whose[..portfolio.Index],
                role
            ),
            [.. var rest, '专', '职'] => Get(written, rest, role),
            _ => new(written, role, null, whose),
        };

    /// <summary>A bracket parts posts unless it stands inside an organisation's name.</summary>
    private static Regex Between =>
        field ??= Regexes.Compile(
            @"[、;,+/|&]|兼任?|\((?![^)]*\)\S*(支部|党委|总支))|\)(?!\S*(支部|党委|总支))",
            RegexOptions.ExplicitCapture
        );

    private static Regex Short => field ??= Regexes.Compile("(?<![总团])支委(会?(委员|成员))?(?![会员])");

    private static Regex NoPost =>
        field ??= Regexes.Compile("^((普通|一般|正式|预备|中共)?党员|无职务|无职|否|主持工作|代理?|专职|职)$");

    /// <summary>Another body, and the post in it. A branch may have its name, as 工会党支部 does.</summary>
    private static Regex Body =>
        field ??= Regexes.Compile(
            "(?:工会|共青团|妇联|妇委会?|职代会|政协|纪委|监委|村委会?|居委会?|(?<![集兵社剧])团(?:委|总支|支部?))(副?书记|副?主[席任]|.{0,2}委员|)$"
        );

    /// <summary>Former posts, and Party work that is no post.</summary>
    private static Regex Elsewhere =>
        field ??= Regexes.Compile(
            "^(原|前|曾任)(任|党|支部|总支|副?书记|组织|宣传|纪检|委员)|^党建指导员$|(干事|党务工作者|联络员|副组长)$"
        );

    private static Regex Portfolio =>
        field ??= Regexes.Compile(
            "(青年|青工|统战|群工|群团|群众|保密|保卫|生活|文体|文娱|学习|妇女|女工|安全|生产|武装|政法|民族|科技|老干|劳动)(工作)?$"
        );

    private static Regex AnyPortfolio =>
        field ??= Regexes.Compile("^(?<whose>.*(支部|总支|党委|工委|委员会))?((?!支部|总支|委).){1,6}$");
}
