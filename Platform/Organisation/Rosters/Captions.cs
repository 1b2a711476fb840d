using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>What titles, section lines and the names of sheets say about the people below them.</summary>
public static class Captions
{
    /// <summary>The organisations that they name, in their order: 填报单位（盖章）：青禾党支部, or 2026年青禾党支部党员花名册.</summary>
    public static IEnumerable<string> Organisations(IEnumerable<string> lines) =>
        from line in lines
        from part in Label.Split(Aligned.Replace(line, ""))
        let name = Lead.Replace(Organisation.Match(part).Value, "")
        where name.Length > 0 && !Nameless.IsMatch(name)
        select name;

    /// <summary>The category of the record that is being read, by its section, its sheet's name or the title.</summary>
    public static Category? CategoryOf(TableSheet sheet)
    {
        // Where a sheet begins with a branch, each branch has its own categories. Where it begins with a category, that holds across branches.
        var sections =
            sheet.Sections is [var first, ..] && CategoryIn(first) is not null
                ? sheet.Sections.AsEnumerable().Reverse()
                : sheet.Sections.TakeLast(1);
        return sections
            .Append(sheet.Name)
            .Append(sheet.Title)
            .Select(CategoryIn)
            .FirstOrDefault(static it => it is not null);
    }

    /// <summary>The one category that a line names, such as 二、预备党员（3人）; null where it names none, or several.</summary>
    private static Category? CategoryIn(string line) =>
        Categories.Matches(TableText.Squeeze(line)) is [var only] && !Besides.IsMatch(TableText.Squeeze(line))
            ? RosterWords.ToCategory(only.Value)
            : null;

    /// <summary>False for the names that sheets have whatever they list: Sheet2, 花名册, 退休.</summary>
    public static bool IsProperName(string sheet) => sheet.Length >= 2 && !Common.IsMatch(TableText.Squeeze(sheet));

    /// <summary>The spaces in 青 禾 党 支 部.</summary>
    private static Regex Aligned =>
        field ??= Regexes.Compile(@"(?<=(^|\s)\p{IsCJKUnifiedIdeographs})\s+(?=\p{IsCJKUnifiedIdeographs}(\s|$))");

    /// <summary>A word before a colon names nothing: 上级党委：, 支部书记签字：.</summary>
    private static Regex Label => field ??= Regexes.Compile(@"[^\s:：]*[:：]|[\s,，;；]+");

    private static Regex Organisation =>
        field ??= Regexes.Compile("^.*(支部委员会|总支部?委员会|支部|总支|党委|党工委|委员会)(?!书记|委员|名称)");

    private static Regex Lead =>
        field ??= Regexes.Compile(
            @"^(附件[0-9]*|[(（]?([一二三四五六七八九十]+|[0-9]{1,2})[)）、.．]|(19|20)[0-9]{2}(年度?([0-9]{1,2}月份?)?)?)+"
        );

    private static Regex Nameless =>
        field ??= Regexes.Compile(
            "^(中共|基层|本|[Xx×_＿]+)?党?(支部|总支|党委|委员会)|(各|所属|下属|全体)(基层)?党?(支部|总支)$"
        );

    private static Regex Categories =>
        field ??= Regexes.Compile("正式党员|预备党员|积极分子|发展对象|入党申请人|^(预备|正式|群众|(共青)?团员)$");

    /// <summary>A second kind in short, as in 党员、预备党员, or a remark about one: 预备党员请注明.</summary>
    private static Regex Besides =>
        field ??= Regexes.Compile(
            @"含|包括|(党员|正式|预备|群众)[、,和及与或/+]|(?<!预备|正式)党员\(|(分子|对象|申请人)[、和及与或/+]"
                + "|(党员|分子|对象|申请人)([请须需应也均另除不在]|标|注明|单独|一并)"
        );

    private static Regex Common =>
        field ??= Regexes.Compile(
            "^[0-9.年月-]+$|sheet|工作表|名册|名单|汇总|总表|明细|信息|数据|党员|人员|在职|在岗|退休|离休|预备|正式|流动|积极分子|发展对象|申请人|新增|转入"
                + "|情况|通讯|联系|电话|台账|登记|资料|档案|职务|全部|其他|群众|团员|表[0-9一二三]?$|^第?[0-9一二三]+页$|^[男女]",
            RegexOptions.IgnoreCase
        );
}
