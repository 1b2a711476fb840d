namespace Grains.Gatherings;

/// <summary>
/// The errors about a meeting's speaking queue (the floor) and its questions. Each refusal has a stable code, a Chinese
/// and an English message for the user, and optionally an HTTP status.
/// </summary>
public static class FloorRefusals
{
    public static readonly Refusal HandSpeaking = new("hand.speaking", "你正在发言。", "You already have the floor.");

    public static readonly Refusal HandsFull = new(
        "hand.full",
        "排队发言的人已满 200，请稍后再举手。",
        "There are already 200 people in the queue. Please raise your hand a little later."
    );

    public static readonly Refusal Nobody = new(
        "floor.nobody",
        "现在没有可以这样做的人。",
        "There is nobody to give the floor to."
    );

    public static readonly Refusal CannotInvite = new(
        "floor.cannot-invite",
        "这位同志不在座，或者已被禁言，不能请其发言。",
        "This person is not in the room, or is muted, so they cannot be given the floor."
    );

    public static readonly Refusal Seconds = new(
        "floor.seconds",
        "每人发言时间为 0 到 900 秒。",
        "Time per person is 0 to 900 seconds.",
        400
    );

    public static readonly Refusal QuestionText = new(
        "question.text",
        $"请填写问题，最多 {RoomLimits.QuestionCodePoints} 个字。",
        $"A question needs text, at most {RoomLimits.QuestionCodePoints} characters.",
        400
    );

    public static readonly Refusal QuestionTooMany = new(
        "question.too-many",
        "已有 10000 个提问等待答复。可以给相近的提问点“同问”。",
        "10,000 questions are waiting for an answer. You can vote for one that is like yours."
    );

    public static readonly Refusal QuestionTarget = new(
        "question.target",
        "这个问题不存在，或者不能再这样做。",
        "The question does not exist, or this can no longer be done with it.",
        400
    );

    public static readonly Refusal QuestionAnswer = new(
        "question.answer",
        $"答复最多 {RoomLimits.AnswerCodePoints} 个字。",
        $"An answer has at most {RoomLimits.AnswerCodePoints} characters.",
        400
    );
}
