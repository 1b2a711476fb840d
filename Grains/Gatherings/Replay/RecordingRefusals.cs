namespace Grains.Gatherings;

/// <summary>
/// The errors of recording a gathering and of its replay. Each has a stable code, a Chinese and an English message, and
/// optionally an HTTP status.
/// </summary>
public static class RecordingRefusals
{
    public static readonly Refusal LifeMeeting = new(
        "recording.life",
        "组织生活会和民主生活会不能录音。",
        "A 组织生活会 or 民主生活会 cannot be recorded."
    );

    public static readonly Refusal Personal = new(
        "recording.personal",
        "当前议题涉及个人，或者正在评议、选举、表决人事，不能录音。",
        "Nothing is recorded during an item about a person, an evaluation, an election or a vote on a person."
    );

    public static readonly Refusal NoVoice = new(
        "recording.no-voice",
        "这次会议仅用文字，没有声音可录。请先选“按顺序发言”或“自由发言”。",
        "This gathering uses text only, so there is nothing to record. Turn voice on first."
    );

    public static readonly Refusal Disk = new(
        "recording.disk",
        "服务器空间不足，不能录音；会议照常进行。",
        "The hub is running out of space and cannot record. The meeting goes on."
    );

    public static readonly Refusal NotOver = new(
        "replay.not-over",
        "会议结束后才有回放。",
        "The replay is ready when the gathering is over."
    );

    public static readonly Refusal None = new(
        "replay.none",
        "这次会议没有录音，或者录音已经撤回、到期删除。",
        "This gathering has no recording, or it has been withdrawn or has expired.",
        404
    );

    public static readonly Refusal ChairOnly = new(
        "replay.chair",
        "只有可以主持这次会议的人才能剪辑或删除录音。",
        "Only somebody who may chair this meeting can cut or delete its recording.",
        403
    );

    public static readonly Refusal CutRange = new(
        "replay.cut-range",
        "请给出要剪掉的一段的起点和终点，终点要在起点之后。",
        "Give the start and the end of the part to cut. The end must come after the start.",
        400
    );

    public static readonly Refusal CutLosesScreen = new(
        "replay.cut-loses-screen",
        "还没有剪。服务器上的 ffmpeg 没有安装或运行失败，这样剪会丢掉这一段之后的部分屏幕画面。请管理员处理后再试。",
        "Nothing was cut. The server's ffmpeg is missing or has failed, so some of the screen after this part would be lost too. Ask your operator, and try again."
    );

    public static readonly Refusal LecturerOnly = new(
        "replay.lecturer",
        "只有主讲人可以把自己的讲课发布为微党课。",
        "Only the lecturer can publish their own parts as a lesson.",
        403
    );

    public static readonly Refusal NothingSaid = new(
        "replay.nothing-said",
        "从这里起，录音里没有你的讲话。",
        "From here on, the recording has nothing that you said."
    );
}
