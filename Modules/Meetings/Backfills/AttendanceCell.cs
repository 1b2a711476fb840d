using System.Globalization;
using System.Text.RegularExpressions;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What one cell says about who came: 全体党员（8人）, 乔木（病假）、沈砚, 请假：乔木, 7/8.</summary>
internal sealed class AttendanceCell
{
    private const string AwayWords = "缺[席勤会]|未到|没[来到]|未参[加会]|未出席|无故|旷|未[请准]假|假未[批准获]";
    private const string Causes =
        "出差|外出|住院|生病|因[病事公私]|值班|[上夜加倒]班|培训|有事|在外|借调|调休|年[老迈]|身体|工作|行动不便";

    private readonly TableNames _people;
    private readonly Presence? _column;

    /// <param name="column">What the column says of a name without a remark. Null for free text, where only members' names count.</param>
    public AttendanceCell(string raw, Presence? column, TableNames people)
    {
        (_people, _column) = (people, column);
        var text = TableText.Tidy(raw.Replace('\n', ';'));
        text = Figure.Replace(
            Numeral.Replace(text, static it => TableText.Digits(it.Value.Replace('两', '二'))),
            Count
        );
        if (column == Presence.Present && Everybody.IsMatch(text))
        {
            // 全体在职党员 is not everybody.
            Unclear.AddRange(Narrowed.Matches(text).Select(static it => it.Value));
            (IsEverybody, _column) = (true, null);
            text = Except.Replace(text, Excepted);
            text = Bracket.Replace(Everybody.Replace(text, ";"), static it => it.Groups[1].Value);
        }

        foreach (Match clause in Clause.Matches(text))
        {
            ReadClause(clause.Value);
        }
    }

    public bool IsEverybody { get; }

    public int? Expected { get; private set; }

    public Dictionary<Presence, int> Counts { get; } = [];

    /// <summary>Without a presence where the cell does not say what it is.</summary>
    public List<(string Name, Presence? Presence)> Names { get; } = [];

    /// <summary>By name: what is said beside somebody who was away.</summary>
    public Dictionary<string, string> Reasons { get; } = [];

    /// <summary>The names in 除乔木外, which does not say whether they had leave.</summary>
    public List<string> Excluded { get; } = [];

    /// <summary>Words that may be about attendance and were not understood.</summary>
    public List<string> Unclear { get; } = [];

    public static Regex Committee =>
        field ??= Regexes.Compile("(全体|全部|所有)(支部)?(委员|支委)|支委会?(全体|成员|班子|委员)|^支部委员$");

    /// <summary>Null where the words say neither that somebody had leave nor that they stayed away.</summary>
    public static Presence? Away(string words) =>
        Leave.IsMatch(words) ? Presence.Excused
        : Absence.IsMatch(words) ? Presence.Absent
        : null;

    /// <summary>除乔木外 says that they did not come.</summary>
    private string Excepted(Match words)
    {
        var who = words.Groups["who"].Value;
        if (!_people.In(who).Any())
        {
            return words.Value;
        }

        if (Away(who) is not null)
        {
            return $";{who};";
        }

        Excluded.AddRange(_people.In(who));
        return $";{who}缺席;";
    }

    private string Count(Match figure)
    {
        var (number, word) = (
            int.Parse(figure.Groups["n"].Value, CultureInfo.InvariantCulture),
            figure.Groups["word"].Value
        );
        if (int.TryParse(figure.Groups["of"].Value, out var other))
        {
            (Expected, Counts[Presence.Present]) = (Math.Max(number, other), Math.Min(number, other));
        }
        else if (word.StartsWith('应'))
        {
            Expected = number;
        }
        else if (word != "列席" && (word.Length == 0 ? _column : Away(word) ?? Presence.Present) is { } presence)
        {
            Counts[presence] = Counts.GetValueOrDefault(presence) + number;
        }

        // 请假2人：乔木、沈砚 keeps its word for the names beside it.
        return Away(word) is null || number == 0 ? " " : word;
    }

    private void ReadClause(string clause)
    {
        var (lead, open, isGuests) = (_column, Names.Count, false);
        foreach (var part in Part.Matches(clause).SelectMany(it => Words(it.Value)))
        {
            var (name, remark) = Split(part);
            if (name.Length == 0 && part.EndsWith(':') && (open == Names.Count || _column is null or Presence.Present))
            {
                (lead, open, isGuests) = (
                    Away(remark) ?? _column,
                    Names.Count,
                    part.Contains("列席", StringComparison.Ordinal)
                );
                continue;
            }

            if (isGuests || remark.Contains("列席", StringComparison.Ordinal))
            {
                continue;
            }

            // 2人（乔木、沈砚） has lost its figure.
            if (name.Length == 0 && part is ['(', .. var inner, ')'] && _people.In(inner).Any())
            {
                ReadClause(inner);
                continue;
            }

            // 请假（乔木）, 因病请假的乔木
            var named = (name.Length > 0 ? [name] : _people.In(part)).ToList();
            Names.AddRange(named.Select(it => (it, lead)));
            KeepReason(named.Count > 0 ? named : [.. Names.Skip(open).Select(static it => it.Name)], remark);
            if (Away(remark) is { } away)
            {
                // 乔木、沈砚请假 is about both, but not in brackets or in a list of those who came.
                var isOwn =
                    _column == Presence.Present
                    || (_column is not null && remark.StartsWith('(') && !remark.Contains('均'));
                var from = isOwn || open == Names.Count ? Names.Count - Math.Max(1, named.Count) : open;
                if (
                    _column is null or Presence.Present
                    && !Counts.ContainsKey(away)
                    && (from < 0 || (named.Count == 0 && !Reason.IsMatch(remark)))
                )
                {
                    Unclear.Add(part);
                }
                else if (named.Count > 0 || !Counts.ContainsKey(away) || _column is null)
                {
                    Mark(Math.Max(0, from), away);
                }

                open = Names.Count;
            }
            else if (lead == Presence.Present && !Harmless.IsMatch(remark))
            {
                Unclear.Add(part);
            }
            else if (lead is null && remark.Length > 0 && Harmless.IsMatch(remark))
            {
                Names.RemoveRange(open, Names.Count - open);
            }
        }
    }

    private void KeepReason(List<string> names, string remark)
    {
        var reason = remark.Trim('(', ')', ':', '-', '—');
        if (!Harmless.IsMatch(reason) && !OnlyLeave.IsMatch(reason) && !_people.In(reason).Any())
        {
            names.ForEach(it => Reasons.TryAdd(it, reason));
        }
    }

    private void Mark(int from, Presence presence)
    {
        for (var at = from; at < Names.Count; at++)
        {
            Names[at] = (Names[at].Name, presence);
        }
    }

    /// <summary>Spaces align a name of two characters, or stand between names.</summary>
    private IEnumerable<string> Words(string part)
    {
        var words = Word.Matches(part).Select(static it => TableText.Squeeze(it.Value)).ToList();
        for (var at = 0; at < words.Count; at++)
        {
            var more = Enumerable
                .Range(1, Math.Min(3, words.Count - at - 1))
                .LastOrDefault(it =>
                    _people.AtStartOf(string.Concat(words.GetRange(at, it + 1)))?.Length
                    > words.GetRange(at, it).Sum(static word => word.Length)
                );
            var word = string.Concat(words.GetRange(at, more + 1));
            at += more;
            if (!TableText.IsNothing(word) && !Nobody.IsMatch(word))
            {
                yield return word;
            }
        }
    }

    /// <summary>The name is empty where the part is only a remark.</summary>
    private (string Name, string Remark) Split(string part)
    {
        var key = TableNames.Key(part);
        if (
            _people.AtStartOf(key) is { } known
            && Digit.Match(key[known.Length..]).Value is var digit
            && key[(known.Length + digit.Length)..] is var rest
            && (Reason.IsMatch(rest) || Harmless.IsMatch(rest))
        )
        {
            return (TableNames.Key(known + digit), rest);
        }

        var name = key.Split('(')[0];
        return _column is null || Reason.IsMatch(key) || Harmless.IsMatch(key)
            ? ("", key)
            : (name.TrimEnd(':'), key[name.Length..]);
    }

    private static Regex Figure =>
        field ??= Regexes.Compile(
            @"^(?<n>[0-9]{1,5})(\.0+)?人?( ?/ ?(?<of>[0-9]{1,5})人?)?(?=$|\()"
                + "|(?<word>应到会?|应参加|实到会?|出席|参加|列席|[请病事]假|缺[席勤])(党员|人数)?[: ]*(?<n>[0-9]{1,5})(?![0-9天个周月])[人名]?"
                + "|(等|共计?)?(?<n>[0-9]{1,5}) ?[人名](党员|同志)?(?<word>[请病事]假|缺[席勤]|参加|列席)?"
        );

    private static Regex Everybody =>
        field ??= Regexes.Compile(
            $"(本?党?支部|本?党?小?组)?({Committee}|全体|全员|全部|所有|全勤|全到|其余)(党员|人员|同志|成员)*(均?(参加|到会|出席|到齐))?|^[Aa]ll$|^本?支部党员$"
        );

    private static Regex Except =>
        field ??= Regexes.Compile(
            @"\(?(除了?(?<who>[^;。]{1,100}?)[以之]?外(?!出)|(?<=[(,])(?<who>[^;。(),]{1,100})除外)\)?"
        );

    private static Regex Narrowed =>
        field ??= Regexes.Compile(
            "(在职|在岗|在家|退休|正式|青年|部分|[男女新老])党员|(?<=(全体|全部|所有)(入党)?)(预备|流动|积极|发展|申请|团员)\\p{L}*|组长|班子(?<!支委会?班子)"
        );

    private static Regex Numeral =>
        field ??= Regexes.Compile("[一两二三四五六七八九十]+(?=[人名]($|[^\\p{L}]|[请病事缺因参同党]))");

    private static Regex Bracket => field ??= Regexes.Compile(@"(?<=; *)\((.*)\)");

    private static Regex Clause => field ??= Regexes.Compile(@"(\([^()]*\)|[^;。])+");

    private static Regex Part => field ??= Regexes.Compile(@"(\([^()]*\)|[^、,/:])+:?");

    private static Regex Word => field ??= Regexes.Compile(@"( *\([^()]*\)|[^ ])+");

    private static Regex Digit => field ??= Regexes.Compile(@"^(0?[1-9①-⑨]|\([1-9]\))");

    private static Regex Nobody =>
        field ??= Regexes.Compile(@"^((无|没有)人?员?(请假|缺席|缺勤)*(人员)?|全勤|[():]+|[0-9]+\.?)$");

    private static Regex Leave => field ??= Regexes.Compile("(?<![未没无]有?[请准]?|[节放暑寒])假(?!未[批准获])|公出");

    private static Regex OnlyLeave => field ??= Regexes.Compile("^(同志|[等均已])*请假$");

    private static Regex Absence => field ??= Regexes.Compile(AwayWords);

    private static Regex Reason =>
        field ??= Regexes.Compile(
            $"^(同志|[等均已])*([-—(]|因|{AwayWords}|{Causes}|公出|[请休]?[请病事公产婚丧年休]假)"
        );

    /// <summary>What can be said of somebody who was there.</summary>
    private static Regex Harmless =>
        field ??= Regexes.Compile(
            @"^(?>[():,、]|同志|支部|副?书记|组织|宣传|纪检|委员|党?小?组长|预备|正式|党员|主持人?|记录人?|主讲|授课|领学|发言|迟到|早退|线上|视频|电话|现场|参[加会]|出席|列席|人员|[男女大小])*$"
        );
}
