namespace Grains.Gatherings;

/// <summary>
/// The errors about editing a meeting's record, the text, attendance marks and photos that are signed as its minutes.
/// Each refusal has a stable code, a Chinese and an English message for the user, and optionally an HTTP status.
/// </summary>
public static class RecordRefusals
{
    public static readonly Refusal Changed = new(
        "record.changed",
        "别人刚改过这一处，你写的还没有保存。请对照两份文字再决定。",
        "Somebody else has just changed this, so your text is not saved. Compare the two and choose."
    );

    public static readonly Refusal Field = new(
        "record.field",
        "会议记录里没有这一栏，或者它由系统算出，不能修改。",
        "The record has no such field, or it is computed and can't be edited.",
        400
    );

    public static readonly Refusal TooLong = new(
        "record.too-long",
        $"地点、姓名和标题最多 {RecordKeys.NameCodePoints} 个字，一段内容或发言最多 {AgendaItem.GistCodePoints} 个字。",
        $"A place, name or title has at most {RecordKeys.NameCodePoints} characters, and a text or speech at most {AgendaItem.GistCodePoints}.",
        400
    );

    public static readonly Refusal Full = new(
        "record.full",
        "一份会议记录最多有 1000 栏，不能再添加议题或发言。",
        "A record has at most 1,000 fields, so no item or speech can be added."
    );

    public static readonly Refusal NotBegun = new(
        "record.not-begun",
        "会议开始后才能写记录。",
        "The record can be written once the meeting has begun."
    );

    public static readonly Refusal Signed = new(
        "record.signed",
        "会议记录已经签署，只有能签署的负责人可以更正。",
        "The record is signed. Only an officer who may sign it can correct it.",
        403
    );

    public static readonly Refusal NoCorrection = new(
        "record.no-correction",
        "会议记录还没有签署，没有可以放弃的更正。",
        "The record is not signed, so there is no correction to discard."
    );

    public static readonly Refusal Mark = new(
        "record.mark",
        "只能把名单上的党员记为实到、请假或缺席。",
        "Only a member on the roster can be marked, as present, excused or absent.",
        400
    );

    /// <summary>Refuses to mark, in one step, everybody whom an imported table of meetings does not name.</summary>
    public static readonly Refusal Others = new(
        "record.others",
        "现在不能按名册补上其余的人：要先确认那一年有哪些人，而且当天的人数要与表格相符。",
        "The others can't be filled in from the roster: that year's people have to be confirmed, and their number has to agree with the table."
    );

    /// <summary>Refuses to sign, because the record has a warning that the signer has not seen yet.</summary>
    public static readonly Refusal Doubts = new(
        "record.doubts",
        "记录里有新的疑问，还没有签署。请看过以后再签。",
        "The record has a new doubt, and is not signed. Look at it, and sign again."
    );

    public static readonly Refusal MarksLive = new(
        "record.marks-live",
        "会议进行中，请在控制台登记现场和请假。散会后可以在这里修改出勤。",
        "While the meeting runs, mark attendance in the console. It can be edited here afterwards."
    );

    public static readonly Refusal Photo = new(
        "record.photo",
        "请上传不超过 10 MB 的照片或 PDF 扫描件。照片不能超过 5000 万像素：请关闭相机的高像素模式，或传它的截图。",
        "Upload a photo or a PDF scan of at most 10 MB. A photo can have up to 50 megapixels: turn off the camera's high resolution, or upload a screenshot.",
        400
    );

    public static readonly Refusal PhotosFull = new(
        "record.photos-full",
        "一份会议记录最多附 30 张照片或扫描件。",
        "A record has at most 30 photos and scans."
    );
}
