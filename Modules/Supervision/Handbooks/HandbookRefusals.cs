namespace Modules.Supervision;

internal static class HandbookRefusals
{
    public static readonly Refusal Span = new(
        "handbook.span",
        "请检查起止日期：开始不能晚于结束或今天，最长 5 年。",
        "Check the dates. The first day can't be after the last or after today, and a handbook covers at most five years.",
        400
    );

    public static readonly Refusal NoBranch = new(
        "handbook.no-branch",
        "工作手册按党支部编印。请选一个支部，或打包下载所属各支部的手册。",
        "A handbook is about one branch. Choose a branch, or get the handbooks of all branches as a zip."
    );

    public static readonly Refusal Branches = new(
        "handbook.branches",
        "一次可以打包 1 至 1000 个支部的手册。请选择另一级组织。",
        "A zip holds the handbooks of 1 to 1,000 branches. Choose another level."
    );

    public static readonly Refusal NoZip = new(
        "handbook.no-zip",
        "压缩包还没有做好，或已过期：它只保留一天，你的职务变动后也会失效。请重新打包。",
        "The zip is not ready, or no longer holds: it is kept for a day, and only while your posts stay the same. Pack it again."
    );
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
internal static class HandbookActions
{
    public const string Export = "handbook.export";
    public const string Pack = "handbook.pack";
}
