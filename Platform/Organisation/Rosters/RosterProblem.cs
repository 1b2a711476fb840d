namespace Platform.Organisation;

/// <summary>Where a record stands: its line, and its sheet where the file has several.</summary>
internal readonly record struct SheetLine(string Sheet, int Line);

/// <summary>
/// What must be mended in a roster before anything is imported. Sentences name the kind of cell and, where it helps to find
/// it, the other line; a person's name, phone and number are never repeated.
/// </summary>
internal static class RosterProblem
{
    internal static TableProblem Empty() => new(1, "empty", "名册里没有人员", "the roster holds no people");

    internal static TableProblem Hidden(int line, TableField column) =>
        new(
            line,
            "hidden-sign",
            $"“{column.Zh}”里有不可见的控制字符",
            $"{column.Zh} holds an invisible control character"
        )
        {
            Field = column.Id,
        };

    internal static TableProblem TooLong(int line, TableField column, int max) =>
        new(line, "too-long", $"“{column.Zh}”超过 {max} 个字", $"{column.Zh} is longer than {max} characters")
        {
            Field = column.Id,
        };

    internal static TableProblem Name(int line) =>
        new(line, "name", "姓名里有数字或符号", "the name holds digits or signs") { Field = RosterColumn.Name.Id };

    internal static TableProblem Phone(int line, string cell) =>
        (
            TableText.Compact(cell) switch
            {
                ['1', ..] and { Length: 10 } digits when digits.All(char.IsAsciiDigit) => new TableProblem(
                    line,
                    "phone",
                    "手机号少一位",
                    "the mobile number lacks a digit"
                ),
                ['1', ..] and { Length: 12 } digits when digits.All(char.IsAsciiDigit) => new(
                    line,
                    "phone",
                    "手机号多一位",
                    "the mobile number has an extra digit"
                ),
                [not '1', ..] and { Length: 7 or 8 } digits when digits.All(char.IsAsciiDigit) => new(
                    line,
                    "phone",
                    "固定电话缺少区号",
                    "the landline number lacks its area code"
                ),
                var masked when masked.Contains('*', StringComparison.Ordinal) => new(
                    line,
                    "phone",
                    "电话号码有几位被星号遮住了",
                    "digits of the phone number are masked"
                ),
                _ => new(line, "phone", "电话号码格式不对", "the phone number is malformed"),
            }
        ).In(RosterColumn.Phone);

    internal static TableProblem TwoNames(int line) =>
        new TableProblem(
            line,
            "name",
            "一个单元格里像是写了几个姓名；如果是一个人，请去掉空格或换行",
            "the cell seems to hold several names; if it is one, take out the space or line break"
        ).In(RosterColumn.Name);

    internal static TableProblem PostWord(int line, string word) =>
        new TableProblem(
            line,
            "word",
            $"“{TableText.Shorten(word, 20)}”不是认得的党内职务",
            $"{TableText.Shorten(word, 20)} is no Party post that the hub knows"
        ).In(RosterColumn.Post);

    internal static TableProblem SecondRoot(int line) =>
        new TableProblem(
            line,
            "path-root",
            "表格里有不止一个组织，却没有它们共同的上级；请写出完整的组织路径，或先在浏览器里完成设置",
            "the table has several organisations and none above them all; write whole paths, or set the hub up in the browser first"
        ).In(RosterColumn.Path);

    internal static TableProblem NoMonth(int line) =>
        new TableProblem(line, "date", "入党日期缺少月份", "the day of joining lacks its month").In(
            RosterColumn.Joined
        );

    internal static TableProblem CategoryUnclear(int line) =>
        new(
            line,
            "category-unclear",
            "表格没有写此人的类别，而从标题或其他列看，未必是正式党员。请指定类别",
            "the table gives no category, and its title or other columns speak against 正式党员; choose one"
        );

    internal static TableProblem TwinUnclear(int line) =>
        new(
            line,
            "twin-unclear",
            "另一个工作表里有几位同名的人，分不清是哪一位；请填写手机或工号，或跳过这一行",
            "another sheet has several people of this name: give a phone or 工号 to say which, or leave this line out"
        );

    internal static TableProblem PlaceUnknown(int line) =>
        new(
            line,
            "place-unknown",
            "表格没有写这些人属于哪个组织，请选择要导入到的组织",
            "the table does not say to which organisation these people belong; choose one to import into"
        );

    internal static TableProblem PathTwice(int line, IEnumerable<string> paths) =>
        new TableProblem(
            line,
            "path-unclear",
            $"有不止一个组织叫这个名字：{string.Join("；", paths)}。请写出上级，或选择要导入到的组织",
            $"several organisations have this name: {string.Join("; ", paths)}. Name its parent, or choose the organisation to import into"
        ).In(RosterColumn.Path);

    internal static TableProblem OtherBranch(int line, string written, string chosen) =>
        new TableProblem(
            line,
            "path-other",
            $"表格里写的是“{written}”，而要导入到的是“{chosen}”。如果是同一个支部，请把这一列改为不导入",
            $"the table says {written}, but the import goes into {chosen}. If they are the same branch, leave this column out"
        ).In(RosterColumn.Path);

    internal static TableProblem StaffNumber(int line) =>
        new(
            line,
            "staff-number",
            "工号只能有字母、数字和 - _ . /，最多 32 位",
            "a 工号 has at most 32 letters, digits and - _ . /"
        )
        {
            Field = RosterColumn.StaffNumber.Id,
        };

    internal static TableProblem StaffNumberRight(int line) =>
        new(
            line,
            "staff-number-right",
            "你不能填写此人的工号：凭工号可以登录，所以只有能为此人签发登录码的人才能填写",
            "you cannot enter this person's 工号: it lets somebody sign in, so it takes an officer who may give them a sign-in code"
        )
        {
            Field = RosterColumn.StaffNumber.Id,
        };

    internal static TableProblem Future(int line) =>
        new(line, "date-future", "入党日期在今天之后", "the day of joining lies in the future")
        {
            Field = RosterColumn.Joined.Id,
        };

    internal static TableProblem Early(int line) =>
        new(line, "date-early", "入党日期早于 1921 年 7 月", "the day of joining lies before July 1921")
        {
            Field = RosterColumn.Joined.Id,
        };

    internal static TableProblem NotJoined(int line) =>
        new(line, "date-not-member", "不是党员，却填了入党日期", "not a Party member, yet a day of joining is given")
        {
            Field = RosterColumn.Joined.Id,
        };

    internal static TableProblem NumberShape(int line) =>
        new(line, "number-shape", "登记号码应为 19 位数字", "a registration number has 19 digits")
        {
            Field = RosterColumn.Number.Id,
        };

    internal static TableProblem NumberCheck(int line) =>
        new(
            line,
            "number-check",
            "登记号码的校验位不符：有数字输错，或相邻两位颠倒",
            "the check digit does not match: a digit is wrong or two neighbours are swapped"
        )
        {
            Field = RosterColumn.Number.Id,
        };

    internal static TableProblem NumberMonth(int line) =>
        new(line, "number-month", "登记号码里的年月无效", "year and month in the number are invalid")
        {
            Field = RosterColumn.Number.Id,
        };

    internal static TableProblem NumberTwice(SheetLine at, SheetLine first) =>
        new(
            at.Line,
            "number-twice",
            $"登记号码与{InZh(at, first)}重复",
            $"the registration number stands on {InEn(at, first)} already"
        )
        {
            Field = RosterColumn.Number.Id,
        };

    internal static TableProblem NumberTaken(int line) =>
        new(
            line,
            "number-taken",
            "登记号码已经发给了系统中的人员",
            "the registration number was issued to someone already"
        )
        {
            Field = RosterColumn.Number.Id,
        };

    internal static TableProblem OtherNumber(int line) =>
        new TableProblem(
            line,
            "person-known",
            "系统中已有同名同电话的人员，登记号码却不同",
            "someone of this name and phone is a member already, with another number"
        ).In(RosterColumn.Number);

    internal static TableProblem NumbersSpent(int line) =>
        new(
            line,
            "numbers-spent",
            "该地区该月的登记号码已经用完",
            "no registration number is left for this region and month"
        );

    internal static TableProblem PersonTwice(SheetLine at, SheetLine first) =>
        new(at.Line, "person-twice", $"与{InZh(at, first)}是同一个人", $"the same person stands on {InEn(at, first)}");

    internal static TableProblem PersonKnown(int line) =>
        new(
            line,
            "person-known",
            "系统中已有同名同电话的人员，但不在你可以导入的范围内",
            "someone of this name and phone is a member already, outside of what you may import into"
        );

    internal static TableProblem PersonThere(int line) =>
        new(
            line,
            "person-there",
            "名册上有几位同名的人，分不清是哪一位；请填写手机或登记号码",
            "the roster has several people of this name: give a phone or a registration number to say which"
        );

    internal static TableProblem PathShape(int line) =>
        new(line, "path", "组织路径有空的一级，或超过 12 级", "the path has an empty level or more than 12 levels")
        {
            Field = RosterColumn.Path.Id,
        };

    internal static TableProblem PathKind(int line, int level) =>
        new(
            line,
            "path-kind",
            $"组织路径第 {level} 级看不出是党委、党总支、党支部还是党小组",
            $"level {level} of the path names no committee, general branch, branch or group"
        )
        {
            Field = RosterColumn.Path.Id,
        };

    internal static TableProblem PathOrder(int line, int level) =>
        new(
            line,
            "path-order",
            $"组织路径第 {level} 级不能设在它的上一级之下",
            $"level {level} of the path cannot stand below the level above it"
        )
        {
            Field = RosterColumn.Path.Id,
        };

    internal static TableProblem PathConflict(int line, int level) =>
        new(
            line,
            "path-conflict",
            $"组织路径第 {level} 级与前文或系统中的同名组织类别不同",
            $"level {level} of the path has another kind elsewhere in the file or in the hub"
        )
        {
            Field = RosterColumn.Path.Id,
        };

    internal static TableProblem PathRoot(int line) =>
        new(
            line,
            "path-root",
            "组织路径的最上级与前文或系统中的不同",
            "the path starts from another root than the file or the hub has"
        )
        {
            Field = RosterColumn.Path.Id,
        };

    internal static TableProblem PostPlace(int line) =>
        new(
            line,
            "post-place",
            "职务所属的组织不在本人的组织路径上",
            "the post belongs to no organisation on the person's path"
        )
        {
            Field = RosterColumn.Post.Id,
        };

    internal static TableProblem PostStanding(int line) =>
        new(line, "post-standing", "党内职务只能由正式党员担任", "only a full Party member can hold this post")
        {
            Field = RosterColumn.Post.Id,
        };

    /// <summary>The words of the rule that refuses the appointment, for it is the same rule.</summary>
    internal static TableProblem PostRight(int line, Refusal refusal) =>
        new(
            line,
            "post-right",
            $"不能导入该职务：{refusal.Zh.TrimEnd('。')}",
            $"the post cannot be imported: {refusal.En.TrimEnd('.')}"
        )
        {
            Field = RosterColumn.Post.Id,
        };

    internal static TableProblem MemberAbove(int line) =>
        new(
            line,
            "member-above",
            "在册人员和有表决权的人员只能由支部的上级组织导入",
            "people who are registered or may vote here are imported by an organisation above the branch"
        );

    internal static TableProblem SecretaryTwice(int line) =>
        new(
            line,
            "secretary-twice",
            "该组织已有书记；导入不会免去任何人的职务",
            "this organisation has a secretary already, and an import ends no post"
        )
        {
            Field = RosterColumn.Post.Id,
        };

    internal static TableProblem PathScope(int line) =>
        new(
            line,
            "path-scope",
            "该组织不在你可以导入的范围内",
            "this organisation is outside of what you may import into"
        );

    internal static TableProblem NodeTwice(SheetLine at, SheetLine first) =>
        new(
            at.Line,
            "node-twice",
            $"该组织已在{InZh(at, first)}列出",
            $"this organisation is listed on {InEn(at, first)} already"
        );

    internal static TableProblem NodeKnown(int line) =>
        new(
            line,
            "node-known",
            "系统中已有该组织，且与此行不同；导入只增加，不修改",
            "the hub has this organisation already and it differs from this line: an import only adds"
        );

    internal static TableProblem Region(int line) =>
        new(
            line,
            "region",
            "地区应为 6 位代码，或不超过 30 个字的名称",
            "a region is a code of six digits, or a name of at most 30 characters"
        )
        {
            Field = RosterColumn.Region.Id,
        };

    internal static TableProblem SectorUnknown(int line) =>
        new(
            line,
            "sector-unknown",
            "条线上级在文件和系统中都没有",
            "the parent on the sector's line is neither in the file nor in the hub"
        );

    internal static TableProblem SectorSelf(int line) =>
        new(
            line,
            "sector-self",
            "条线上级不能是该组织自己或它的下级",
            "the parent on the sector's line is the organisation itself or stands below it"
        );

    internal static TableProblem SectorKind(int line) =>
        new(
            line,
            "sector-kind",
            "条线上级只能是党委、联盟、集群或网格，党小组不挂条线",
            "a sector's line is led by a committee, an alliance, a cluster or a grid, and no group hangs on one"
        );

    internal static TableProblem SectorCycle(int line) =>
        new(
            line,
            "sector-cycle",
            "条线上级一路向上又回到该组织，形成了循环",
            "the sector's line leads from this organisation back to itself"
        );

    internal static TableProblem EnterpriseTwice(SheetLine at, SheetLine first) =>
        new(
            at.Line,
            "enterprise-twice",
            $"该企业已在{InZh(at, first)}列出",
            $"this enterprise is listed on {InEn(at, first)} already"
        );

    internal static TableProblem EnterpriseKnown(int line) =>
        new(
            line,
            "enterprise-known",
            "系统中已有该企业，且与此行不同；导入只增加，不修改",
            "the hub has this enterprise already and it differs from this line: an import only adds"
        );

    internal static TableProblem CoverUnknown(int line) =>
        new(
            line,
            "cover-unknown",
            "覆盖该企业的组织在文件和系统中都没有",
            "the organisation that covers the enterprise is neither in the file nor in the hub"
        );

    internal static TableProblem CoverKind(int line) =>
        new(
            line,
            "cover-kind",
            "这一类组织不能以这种方式覆盖企业",
            "an organisation of this kind cannot cover an enterprise in this way"
        );

    internal static TableProblem CoverTaken(int line) =>
        new(
            line,
            "cover-taken",
            "该组织已是另一家企业的自有党组织",
            "this organisation is another enterprise's own already"
        );

    internal static TableProblem Staff(int line) =>
        new(
            line,
            "staff",
            "职工人数应为不超过 1000 万的整数",
            "the number of staff is a whole number of at most 10 million"
        )
        {
            Field = RosterColumn.Staff.Id,
        };

    internal static TableProblem Declared(int line) =>
        new(
            line,
            "declared",
            "申报党员应写作“姓名(类别)”，以顿号隔开",
            "declared members are written 姓名(类别), with 、 between them"
        )
        {
            Field = RosterColumn.Declared.Id,
        };

    internal static TableProblem DeclaredTwice(int line) =>
        new(line, "declared-twice", "同一姓名申报了两次", "the same name is declared twice");

    internal static TableProblem MaxDeclared(int line) =>
        new(line, "declared-most", "一家企业最多申报 500 人", "an enterprise declares at most 500 people");

    private static string InZh(SheetLine at, SheetLine other) =>
        at.Sheet == other.Sheet ? $"第 {other.Line} 行" : $"工作表“{other.Sheet}”第 {other.Line} 行";

    private static string InEn(SheetLine at, SheetLine other) =>
        at.Sheet == other.Sheet ? $"line {other.Line}" : $"sheet {other.Sheet}, line {other.Line},";
}
