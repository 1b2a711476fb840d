using System.Text.RegularExpressions;

namespace Modules.Supervision;

/// <summary>
/// Recognises a question for a figure of the catalogue: it names what the figure counts, asks how many, and says nothing more.
/// Any other word (经费, 报名, 下季度, 为什么) makes it another question. Patterns match folded text, which has no spaces or signs.
/// </summary>
internal static class KnownFigures
{
    private const string Meetings =
        "主题党日|党课|支委会|支部委员会|党员大会|支部大会|党小组会|三会一课|组织生活会?"
        + "|themedays?|partylessons?|(committee|members|branch|group)meetings?";

    /// <summary>The first that fits counts, so the narrower ones come first.</summary>
    private static readonly Subject[] Subjects =
    [
        new(
            "attendance",
            "到会人数",
            "attendance",
            "出勤|出席|到会|参会|应到|实到|缺席|attend(ance|ed)?|present",
            $"{Meetings}|会议|meetings?"
        ),
        new(
            "committeeMeetings",
            "支委会次数",
            "the number of committee meetings",
            "支委会议?|支部委员会|committeemeetings?"
        ),
        new("duties", "组织生活的开展情况", "which meetings were held", $"{Meetings}|duties", "活动|会议|上|讲|done"),
        new("attendance", "到会人数", "attendance", Meetings, "参加|参与|活动|率|tookpart"),
        new(
            "duesSettled",
            "党费收缴情况",
            "who has paid their dues",
            "党费|dues",
            "[收交缴][纳齐清]?|结清|足额|未|欠|(un)?paid|settled"
        ),
        new("probationary", "预备党员人数", "the number of probationary members", "预备党员|probationary"),
        new("activists", "积极分子人数", "the number of activists", "(入党)?积极分子|activists"),
        new("foundAgain", "找回的口袋党员人数", "the number of pocket members found", "找回|foundagain", "口袋|pocket"),
        new(
            "unregistered",
            "非在册党员人数",
            "the number of non-registered members",
            "[非不]在册|口袋党员|流动党员|(non|un)registered|pocket"
        ),
        new("registered", "在册党员人数", "the number of registered members", "在册|registered"),
        new(
            "visited",
            "走访的企业数",
            "the number of enterprises visited",
            "走访(?=.*企业)|(?<=企业.*)走访|visit(ed)?",
            "企业|enterprises"
        ),
        new("covered", "覆盖的企业数", "the number of enterprises covered", "覆盖|cover(age|ed)", "企业|enterprises"),
        new(
            "workers",
            "专职党务工作者人数",
            "the number of full-time workers",
            "专职党务(工作者|工作人员|干部)?|fulltimeworkers",
            "配备"
        ),
        new(
            "becameKeyStaff",
            "成为骨干的党员人数",
            "the number of members who became key staff",
            "双培养|骨干|keystaff",
            "培养|成|业务|became"
        ),
        new("joint", "联合党支部数", "the number of joint branches", "联合党?支部|jointbranches"),
        new("staff", "员工人数", "the number of staff", "员工|职工|staff|employees", "企业"),
        new(
            "registered",
            "党员人数",
            "the number of members",
            "党员|成员|同志|人|members|people|headcount",
            "正式|full"
        ),
    ];

    /// <summary>
    /// What the question asks for, and where the catalogue has it. Null: the hub has no answer to it.
    /// </summary>
    public static (string Zh, string En)? AskedFor(string text, QuestionKind kind, Definition[] catalogue)
    {
        var gist = Folded.Get(text);
        if (Array.Find(catalogue, it => Names(it, gist)) is { } named)
        {
            return ($"指标“{named.Zh}”", $"“{named.En}”");
        }

        if (kind != QuestionKind.Number && !Amount.IsMatch(gist))
        {
            return null;
        }

        return
            Array.Find(Subjects, it => it.IsAllOf(gist)) is { } subject
            && Array.Find(catalogue, it => it.Id == subject.Figure) is { } figure
            ? ($"{subject.Zh}，见指标“{figure.Zh}”", $"{subject.En}, under “{figure.En}”")
            : null;
    }

    private static bool Names(Definition figure, string gist) =>
        gist == Folded.Get(figure.NumeratorZh)
        || gist == Folded.Get(figure.NumeratorEn)
        || new[] { figure.Zh, figure.En }
            .Select(Folded.Get)
            .Any(name =>
                gist.Contains(name, StringComparison.Ordinal)
                && SaysNothing(gist.Replace(name, "", StringComparison.Ordinal))
            );

    private static bool SaysNothing(string rest) => Filler.IsMatch(rest);

    private static Regex Amount =>
        field ??= Regexes.Compile(
            "多少|几|数|率|比例|占比|how(many|often|much)|number|count|rate|share|percent"
                + "|(是否|有没有|有无).*(开|举行|[交缴收]|完成)|(开展?|[交缴]齐)[了过].*[吗没]|held|didyouhold"
        );

    // Who is asked, about which past or present time, and the words of asking.
    private static readonly Regex Filler = new(
        "^(请问?|填[写报]?|报告|统计|[你我]们?|贵|该|全[体部]?|党?(支部|组织|总支)|党委|单位|辖区|名册|[里内中]"
            + "|[本上这当今去]|[0-9一二三四五六七八九十第]|半?年度?|月份?|季度|[期末底]|目前|当前|现在?|截[至止]|以来|至今|最?近|实际|平均"
            + "|[总共]|合计|累计|[有是为了的过吗呢没占]|达到|是否|有无|已经?|按[时期]|召?开|开展|举[行办]|完成|情况"
            + "|多少|多高|百分之|几|[名个位次家场]|数[量目]?|率|比例?|党员|同志|人员?"
            + "|how(many|often|much)|what|number|count|total|rate|share|percent(age)?|please|of|in|at|the(re|ir)?|this|last|your?|our"
            + "|is|are|was|were|do(es)?|did|ha(s|ve)|held|hold|times|now|current(ly)?|month|quarter|year|party|branch|members|people)*$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    );

    /// <param name="Words">One of these stands in the question.</param>
    /// <param name="Beside">These may stand there too.</param>
    private sealed record Subject(string Figure, string Zh, string En, string Words, string Beside = "$")
    {
        public bool IsAllOf(string gist) =>
            Regex.IsMatch(gist, Words) && SaysNothing(Regex.Replace(gist, $"{Words}|{Beside}", ""));
    }
}
