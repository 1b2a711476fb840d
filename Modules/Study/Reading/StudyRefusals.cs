namespace Modules.Study;

public static class StudyRefusals
{
    public static readonly Refusal Publisher = new(
        "study.publisher",
        "只有本组织的书记、副书记和宣传委员可以编写和发布学习内容。",
        "Only the secretary, deputy and publicity officer of the organisation can write and publish study items.",
        403
    );

    public static readonly Refusal Overtaken = new(
        "study.overtaken",
        "有人刚刚改过这篇，你的改动还没有保存。请先看看差别。",
        "Somebody has just changed this item, and your changes are not saved yet. Please look at the difference first."
    );

    public static readonly Refusal Stage = new(
        "study.stage",
        "这篇内容现在的状态不能这样处理，请刷新后再看。",
        "This can't be done with the item as it is now. Please reload the page."
    );

    public static readonly Refusal Own = new(
        "study.own",
        "自己写的内容须由另一个人审核发布。",
        "Somebody else has to review and release what you wrote.",
        403
    );

    public static readonly Refusal Title = new("study.title", "请填写标题。", "A title is needed.", 400);

    public static readonly Refusal Text = new("study.text", "请填写正文。", "A text is needed.", 400);

    public static readonly Refusal News = new(
        "study.news",
        $"动态最多 {StudyRules.NewsCodePoints} 个字。",
        $"News have at most {StudyRules.NewsCodePoints} characters.",
        400
    );

    public static readonly Refusal Link = new(
        "study.link",
        "链接要以 https:// 开头；“专业常识链接”一栏必须有链接。",
        "Links have to begin with https://, and the column of links needs one.",
        400
    );

    public static readonly Refusal Source = new(
        "study.source",
        "转载须注明来源和作者，标题不能改动。",
        "A reprint names its source and author, and keeps its title.",
        400
    );

    public static readonly Refusal Question = new(
        "study.question",
        "每道题要有题目、至少 2 个不同的选项、正确答案和解释；一篇最多 10 道题。",
        "Each question needs a text, at least 2 different options, the right answer and why it is right. An item has at most 10 questions.",
        400
    );

    public static readonly Refusal Reason = new("study.reason", "请写明原因。", "A reason is needed.", 400);

    public static readonly Refusal Full = new(
        "study.full",
        "这一栏这一周已有 5 篇，请换一栏或换一周。",
        "This column has 5 items that week already. Choose another column or week."
    );

    public static readonly Refusal NewsFull = new(
        "study.news-full",
        "这一天已有 3 条动态，请换一天。",
        "That day has 3 pieces of news already. Choose another day."
    );

    public static readonly Refusal UrgentReason = new(
        "study.urgent-reason",
        "紧急发布须写明理由，至少 10 个字。",
        "An emergency needs a reason of at least 10 characters.",
        400
    );

    public static readonly Refusal UrgentFull = new(
        "study.urgent-full",
        "今天已经紧急发布 2 次，其他内容请按平常的程序发布。",
        "Two emergencies were published today. Everything else goes the usual way."
    );

    public static readonly Refusal QuestionFile = new(
        "study.question-file",
        "文件不是可读取的表格。",
        "The file cannot be read as a table.",
        400
    );

    public static readonly Refusal ImportType = new(
        "study.import-type",
        "读不了这个文件。请选 Word、PDF、Markdown、HTML 文件或图片；有密码或已损坏的文件请先另存一份。",
        "This file can't be read. Choose a Word, PDF, Markdown or HTML file, or a picture. If it is locked or damaged, save a new copy first.",
        415
    );

    public static readonly Refusal ImportSize = new(
        "study.import-size",
        "文件不能超过 20 MB，解压后不能超过 100 MB。",
        "A file can be up to 20 MB, and up to 100 MB unpacked.",
        413
    );

    public static readonly Refusal ImportLength = new(
        "study.import-length",
        $"文件太长或太复杂。一次最多导入 {StudyRules.TextCodePoints} 个字、50 张图片，请分成几篇。",
        $"This file is too long or too complex. Split it into parts of up to {StudyRules.TextCodePoints} characters and 50 pictures.",
        413
    );

    public static readonly Refusal Picture = new(
        "study.picture",
        "正文里有一张图片不属于这一篇。请删掉那一行，重新插入图片。",
        "A picture in the text doesn't belong to this item. Delete its line and add the picture again.",
        400
    );

    public static readonly Refusal NotOpen = new(
        "study.not-open",
        "只有已经发布、向所有人开放的内容才能发到其他平台。",
        "Only a released item that is open to everyone can go to other platforms."
    );

    public static readonly Refusal NoPlatforms = new(
        "study.no-platforms",
        "还没有接入其他平台，请联系系统管理员。",
        "No other platforms are connected. Ask your system administrator."
    );

    public static readonly Refusal Policy = new(
        "study.policy",
        "审核人数为 1 到 3 人，只有支部可以不设审核。",
        "There are 1 to 3 reviewers. Only a branch may go without.",
        400
    );

    public static readonly Refusal Choices = new(
        "study.choices",
        "最多选 10 个主题，关注 20 个组织。",
        "Choose at most 10 topics and 20 organisations.",
        400
    );

    public static readonly Refusal Articles = new(
        "study.articles",
        "你有 5 篇投稿还在等答复，请稍后再投。",
        "Five of your articles still wait for an answer. Please send the next one later."
    );

    public static readonly Refusal StudioUsed = new(
        "study.studio-used",
        "已经有内容以这个工作室的名义署名，只能改名，不能删除。",
        "Items carry the name of this studio, so it can be renamed but not removed."
    );
}
