namespace Modules.Supervision;

internal static class TaskRefusals
{
    public static readonly Refusal DeadlinePast = new(
        "task.deadline",
        "期限不能早于今天，最多在 5 年之内。",
        "A deadline cannot be in the past, or more than 5 years ahead.",
        400
    );

    public static readonly Refusal Post = new(
        "task.post",
        "牵头和配合岗位须是本组织或下级组织的岗位，配合岗位最多 10 个。",
        "Leading and supporting posts belong to this organisation or one below it, with at most 10 supporting.",
        400
    );

    public static readonly Refusal Proof = new(
        "task.proof",
        "请选择凭据：目录里的比率和 0.1% 到 100% 的目标，或者 1 到 999 次的事实，或者书面说明。",
        "Choose a proof: a ratio from the catalogue with a target from 0.1 to 100 %, a fact that happens 1 to 999 times, or a written account.",
        400
    );

    public static readonly Refusal BookSize = new(
        "task.size",
        "一本任务书最多 500 项举措。",
        "A task book has at most 500 measures.",
        400
    );

    public static readonly Refusal File = new("task.file", "读不了这个文件。", "This file cannot be read.", 400);

    public static readonly Refusal IssuerOnly = new(
        "task.issuer-only",
        "只有下达任务的人可以这样做。",
        "Only the issuer can do this.",
        403
    );

    public static readonly Refusal OwnerOnly = new(
        "task.owner-only",
        "只有牵头人可以提交说明。",
        "Only the holder of the leading post can hand in an account.",
        403
    );

    public static readonly Refusal OwnAccount = new(
        "task.own-account",
        "自己提交的说明须由别人认定。",
        "Somebody else has to accept an account that you handed in.",
        403
    );

    public static readonly Refusal Stage = new(
        "task.stage",
        "这项举措现在不在这一步。有事实为凭的举措不用提交说明。",
        "The measure is not at this step now. One that a fact proves takes no account."
    );

    public static readonly Refusal Twin = new(
        "task.twin",
        "任务书里已经有一条相同的措施。请先取消那一条。",
        "The book already has a measure just like this. Drop that one first."
    );

    public static readonly Refusal Proven = new(
        "task.proven",
        "这条措施是由事实证明完成的。事实有误，请到事实所在的页面更正。",
        "Facts proved this measure. If one of them is wrong, correct it on its own page."
    );
}
