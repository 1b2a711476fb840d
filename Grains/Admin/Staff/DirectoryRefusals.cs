namespace Grains.Admin;

public static class DirectoryRefusals
{
    public static readonly Refusal Off = new("directory.off", "还没有接入员工目录。", "No directory is connected.");

    public static readonly Refusal Running = new(
        "directory.running",
        "目录正在读取，请等它读完。",
        "The directory is being read. Please wait until that is over."
    );

    public static readonly Refusal Decided = new(
        "directory.decided",
        "这次读取已经有人处理，或者已经有了更新的一次。",
        "This run has been decided already, or there is a newer one."
    );
}
