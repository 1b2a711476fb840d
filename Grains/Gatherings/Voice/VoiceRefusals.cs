namespace Grains.Gatherings;

/// <summary>
/// The errors of live voice in a gathering. Each has a stable code, a Chinese and an English message, and optionally an
/// HTTP status.
/// </summary>
public static class VoiceRefusals
{
    public static readonly Refusal TextOnly = new(
        "voice.text-only",
        "这次会议现在仅用文字。",
        "This gathering uses text only at the moment."
    );

    public static readonly Refusal NotYourTurn = new(
        "voice.turn",
        "现在按顺序发言。请举手，轮到你时再打开麦克风。",
        "People speak in turn. Raise your hand, and open your microphone when you have the floor."
    );

    public static readonly Refusal TooFullForFreeTalk = new(
        "voice.too-many-people",
        "在座超过 50 人，不能自由发言，请举手按顺序发言。",
        "With more than 50 people here, they raise a hand and speak in turn."
    );

    public static readonly Refusal AllInUse = new(
        "voice.microphones",
        "已有 4 个人开着麦克风，请等其中一位说完。",
        "Four microphones are in use. Please wait until one of the speakers has finished."
    );

    public static readonly Refusal Closed = new("voice.closed", "你的麦克风已关闭。", "Your microphone is closed.");

    public static readonly Refusal Yielded = new(
        "voice.yielded",
        "同时只能开 4 个麦克风，你的已让给要发言的人。要说话时请再打开。",
        "Only four microphones can be open, so yours has made way for another speaker. Open it again to speak."
    );

    public static readonly Refusal Packets = new(
        "voice.packets",
        "声音数据的格式不对，或者发得太多。",
        "The sound is malformed, or there is too much of it.",
        400
    );

    public static readonly Refusal Lecturer = new(
        "voice.lecturer",
        "主讲人须是这次会议的参会人或来宾。",
        "The lecturer has to be somebody who is invited to this gathering, or a guest in it.",
        400
    );
}
