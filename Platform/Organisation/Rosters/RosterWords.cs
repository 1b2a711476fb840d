using System.Globalization;
using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>
/// The words of a roster's cells, tidied before: category, relation, dates and phones in the forms offices use.
/// </summary>
public static class RosterWords
{
    /// <summary>No one joined before the Party was founded.</summary>
    public static readonly DateOnly Earliest = new(1921, 7, 1);

    /// <summary>What an export writes for a day of joining that the hub doesn't know.</summary>
    public const string Unknown = "不详";

    // The first word is the one that exports write.
    private static readonly Dictionary<Category, string[]> Categories = new()
    {
        [Category.Full] = ["正式党员", "党员", "中共党员", "正式", "党员正式", "共产党员", "已转正"],
        [Category.Probationary] =
        [
            "预备党员",
            "中共预备党员",
            "预备",
            "党员预备",
            "预备期",
            "预备期党员",
            "未转正",
            "待转正",
        ],
        [Category.Disciplined] = ["留党察看", "留党察看党员"],
        [Category.Activist] = ["入党积极分子", "积极分子"],
        [Category.Applicant] = ["入党申请人", "申请人", "申请入党人", "申请入党", "入党申请"],
        [Category.Candidate] = ["发展对象", "党员发展对象", "重点发展对象"],
        [Category.SeatHolder] = ["席位", "企业负责人"],
        [Category.Guest] = ["来宾", "群众", "职工", "企业职工", "共青团员", "团员", "非党员"],
        [Category.Instructor] = ["党建指导员", "指导员"],
    };

    private static readonly Dictionary<NodeKind, string[]> Kinds = new()
    {
        [NodeKind.Committee] = ["党委", "委员会", "工委", "党工委"],
        [NodeKind.GeneralBranch] = ["党总支", "总支", "党总支部"],
        [NodeKind.Branch] = ["党支部", "支部"],
        [NodeKind.Group] = ["党小组", "小组"],
        [NodeKind.JointBranch] = ["联合党支部", "联合支部"],
        [NodeKind.Alliance] = ["党建联盟", "联盟"],
        [NodeKind.Cluster] = ["区域集群", "集群"],
        [NodeKind.Grid] = ["网格", "党建网格"],
    };

    /// <summary>Also of 中共正式党员, 退休党员 and 党员(预备); null where the word names none.</summary>
    public static Category? ToCategory(string word) =>
        Find(Categories, word) ?? Find(Categories, NoCategory.Replace(word, ""));

    /// <summary>True for a cell that only says whether somebody still works, such as 在职.</summary>
    public static bool SaysNoCategory(string word) => NoCategory.Replace(word, "") is "" or "人员";

    /// <summary>The kind of an organisation; null where the word is none.</summary>
    public static NodeKind? ToKind(string word) => Find(Kinds, word);

    /// <summary>The kind as sheets of organisations write it; empty for what stands outside the tree.</summary>
    public static string Get(NodeKind kind) => Kinds.TryGetValue(kind, out var words) ? words[0] : "";

    /// <summary>The category as rosters write it.</summary>
    public static string Get(Category category) => Categories[category][0];

    /// <summary>The relation as rosters write it.</summary>
    public static string Get(Relation relation) =>
        relation switch
        {
            Relation.Registered => "在册",
            Relation.TemporaryLetter => "非在册（介绍信）",
            Relation.ActivityCard => "非在册（活动证）",
            Relation.Pocket => "非在册（口袋）",
            _ => "非在册（不明）",
        };

    /// <summary>True for those who have joined the Party and so have a day of joining.</summary>
    public static bool HasJoined(Category category) =>
        category is Category.Full or Category.Probationary or Category.Disciplined;

    /// <summary>True for members and those on their way: words that mean nothing else in any column.</summary>
    public static bool IsStage(Category category) =>
        HasJoined(category) || category is Category.Applicant or Category.Activist or Category.Candidate;

    /// <summary>The relation; an empty cell means 在册, a bare 非在册 that nothing further is known.</summary>
    public static Relation? ToRelation(string word)
    {
        var plain = word.Replace("(", "", StringComparison.Ordinal)
            .Replace(")", "", StringComparison.Ordinal)
            .Replace("-", "", StringComparison.Ordinal)
            .Replace(" ", "", StringComparison.Ordinal);
        if (
            plain
            is ""
                or "在册"
                or "在册党员"
                or "正式关系"
                or "正常"
                or "正式组织关系"
                or "本支部"
                or "在本支部"
                or "已转入"
        )
        {
            return Relation.Registered;
        }
        if (plain.StartsWith("非在册", StringComparison.Ordinal))
        {
            plain = plain["非在册".Length..];
            plain = plain.StartsWith("党员", StringComparison.Ordinal) ? plain["党员".Length..] : plain;
            if (plain.Length == 0)
            {
                return Relation.Unknown;
            }
        }
        return plain switch
        {
            "临时介绍信" or "介绍信" or "临时" => Relation.TemporaryLetter,
            "活动证" or "流动党员活动证" => Relation.ActivityCard,
            "口袋" or "口袋党员" => Relation.Pocket,
            "不明" or "未知" or "不详" => Relation.Unknown,
            _ => null,
        };
    }

    /// <summary>A day; a bare month means its first day. Null where it is no date.</summary>
    public static DateOnly? ToDate(string word) =>
        TableDate.Read(word) is { IsInOneMonth: true } date ? date.First : null;

    /// <summary>
    /// A phone number without blanks and hyphens: a mobile (11 digits from 13 to 19, with or without +86 or 0086), a landline
    /// with area code, or + and 8–15 digits. Null where it is none of these.
    /// </summary>
    public static string? ToPhone(string word)
    {
        var plain = !word.AsSpan().ContainsAnyExceptInRange('0', '9')
            ? word
            : string.Concat(
                word.Where(static c =>
                    c is not ('(' or ')' or ' ' or '\t')
                    && char.GetUnicodeCategory(c) is not (UnicodeCategory.Format or UnicodeCategory.DashPunctuation)
                )
            );
        plain =
            plain.StartsWith("+86", StringComparison.Ordinal) ? plain[3..]
            : plain.StartsWith("0086", StringComparison.Ordinal) ? plain[4..]
            : plain.Length == 13 && plain.StartsWith("86", StringComparison.Ordinal) ? plain[2..]
            : plain;
        var digits = plain.StartsWith('+') ? plain.AsSpan(1) : plain;
        if (digits.IsEmpty || digits.ContainsAnyExceptInRange('0', '9'))
        {
            return null;
        }
        var good = plain[0] switch
        {
            '+' => digits.Length is >= 8 and <= 15,
            '1' => plain.Length == 11 && plain[1] is >= '3' and <= '9',
            '0' => plain.Length is >= 10 and <= 12,
            _ => false,
        };
        return good ? plain : null;
    }

    /// <summary>
    /// As <see cref="ToPhone"/>, for text that was typed or pasted: it may be full-width, and hold invisible marks.
    /// </summary>
    public static string? ToTypedPhone(string? typed) =>
        ToPhone(string.Concat(PlainText.HalfWidth(typed ?? "").Where(static c => !char.IsWhiteSpace(c))));

    /// <summary>The numbers in a cell that lists several, or puts a word before one; mobiles first.</summary>
    public static List<string> ToPhones(string cell) =>
        [
            .. Dialled
                .Matches(cell)
                .Select(static it => ToPhone(it.Value))
                .OfType<string>()
                .OrderBy(static it => it[0] != '1'),
        ];

    /// <summary>
    /// A 工号 in the one form in which it is compared: up to 32 upper-case letters, digits and <c>-_./</c>. Null where it
    /// is none.
    /// </summary>
    public static string? ToStaffNumber(string? typed) =>
        PlainText.HalfWidth(typed ?? "").Trim() is { Length: > 0 and <= 32 } plain
        && plain.All(static c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.' or '/')
            ? plain.ToUpperInvariant()
            : null;

    /// <summary>
    /// A name as it was written; null where it holds digits or signs. In a Chinese name, the blanks that align two characters
    /// are taken out and every kind of dot between its parts is ·. A word in brackets that tells namesakes apart stays.
    /// </summary>
    public static string? ToName(string word)
    {
        if (word.Length > 0 && !word.AsSpan().ContainsAnyExceptInRange('\u4E00', '\u9FFF'))
        {
            return word;
        }

        if (TableNames.IsMarked(word))
        {
            return ToName(TableNames.Bare(word)) is null ? null : TableNames.Key(word);
        }

        var name = word.Any(static c => c is >= '\u3400' and <= '\u9FFF')
            ? string.Concat(
                word.Where(static c => !char.IsWhiteSpace(c)).Select(static c => "・•．.‧∙⋅･●▪".Contains(c) ? '·' : c)
            )
            : word;
        // Older systems keep rare characters in the private use area. Planes 2 and 3 gain new ones every year.
        return Bracketed
            .Replace(name, "")
            .EnumerateRunes()
            .All(static rune =>
                System.Text.Rune.IsLetter(rune)
                || rune.Value is ' ' or '·' or '•' or '.' or '-' or '\'' or '’' or '〇' or (>= 0x20000 and <= 0x3FFFD)
                || System.Text.Rune.GetUnicodeCategory(rune)
                    is UnicodeCategory.NonSpacingMark
                        or UnicodeCategory.PrivateUse
            )
            ? name
            : null;
    }

    /// <summary>As exports write it, with 非在册 spelled out.</summary>
    public static string InFull(Relation relation) =>
        relation switch
        {
            Relation.Registered => "在册",
            Relation.TemporaryLetter => "非在册（介绍信）",
            Relation.ActivityCard => "非在册（活动证）",
            Relation.Pocket => "非在册（口袋党员）",
            _ => "非在册（不明）",
        };

    private static Regex Bracketed => field ??= Regexes.Compile(@"(?<=.)[(（][\p{L}，、]{1,10}[)）]$");

    private static Regex Dialled =>
        field ??= Regexes.Compile(
            @"(?<![0-9])((\+|00)?86[ -]?)?(1[0-9]{2}[ -]?[0-9]{4}[ -]?[0-9]{4}|\(?0[0-9]{2,3}\)?[ -]?[0-9]{7,8})(?![0-9])"
        );

    private static Regex NoCategory =>
        field ??= Regexes.Compile("中国共产党|中共|在职|在岗|离退休|退休|离休|流动|在册|正常|阶段$|[() ]");

    private static T? Find<T>(Dictionary<T, string[]> known, string word)
        where T : struct
    {
        foreach (var (value, words) in known)
        {
            if (words.Contains(word))
            {
                return value;
            }
        }
        return null;
    }
}
