namespace Modules.Admin;

internal static class DirectoryRefusals
{
    public static readonly Refusal Off = new("directory.off", "还没有接入员工目录。", "No directory is connected.");

    public static readonly Refusal Running = new(
        "directory.running",
        "目录正在读取，请等它读完。",
        "The directory is being read. Please wait until that is over."
    );

    public static readonly Refusal Decider = new(
        "directory.decider",
        "这由上级组织决定；没有上级时，由另一位委员或运维人员决定。",
        "The level above decides this. Where there is none, another member of the committee or the operator does.",
        403
    );

    public static readonly Refusal Reading = new(
        "directory.reading",
        "请选择恢复还是继续暂停，并写明理由。",
        "Say whether they read again, and give a reason.",
        400
    );

    public static readonly Refusal Decided = new(
        "directory.decided",
        "这次读取已经有人处理，或者已经有了更新的一次。",
        "This run has been decided already, or there is a newer one."
    );
}
