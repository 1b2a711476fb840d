using Grains.Gatherings;
using Modules.Cases;

namespace Modules.Study;

/// <summary>What a member has written below all items: how many, and the latest to compare with.</summary>
internal sealed class OwnTexts(long count, IEnumerable<PairSet> texts)
{
    public long Count { get; set; } = count;
    public List<PairSet> Texts { get; } = [.. texts];
}

/// <summary>
/// The thread below an item as its grain holds it, with the pairs of each text, so that a new one is compared in memory. Where
/// a draft is not committed the whole is thrown away and loaded again.
/// </summary>
internal sealed class ReflectionThread : IModeratedThread
{
    private readonly long _fence;
    private readonly Dictionary<long, PairSet> _texts = [];
    private readonly Dictionary<long, long> _roots = [];
    private readonly Dictionary<long, Worth> _worths;

    // What was restored has its point under the decision.
    private readonly Dictionary<long, long> _restored = [];

    public ReflectionThread(string item, long fence, Dictionary<long, Worth> worths, RoomOptions options)
    {
        (Id, _fence, _worths) = (item, fence, worths);
        Posting = new PostingState(options);
        Moderation = new Moderation(this);
    }

    public string Id { get; }
    public string ThreadNode { get; set; } = "";
    public long Head { get; private set; }
    public PostingState Posting { get; }
    public Moderation Moderation { get; }

    public UnitOfWork Begin(DateTimeOffset now) => new(Id, _fence, Head, now);

    public (string Rule, string Source)? EarnedBy(long seq) =>
        _worths.GetValueOrDefault(seq, Worth.Nothing) == Worth.Point
            ? (PointRules.Reflection, $"{Id}/{_restored.GetValueOrDefault(seq, seq)}")
            : null;

    public RoomAnswer Say(Post post, PairSet article, OwnTexts own, bool officer, UnitOfWork work)
    {
        if (!RequestId.IsValid(post.ClientId))
        {
            return new RoomAnswer(PostRefusals.ClientId);
        }

        // In a topic everything is a reply, in writing, and earns nothing.
        var isTopic = RoomId.IsTopic(Id);
        post = isTopic && post.ReplyTo is null ? post with { ReplyTo = Topic.Opening } : post;
        var text = PlainText.Clean(post.Text, lines: true);
        var said = new Utterance(EntryKind.Message, text, post.ReplyTo, post.Picture?.Media, post.Clip?.Media);
        if (Posting.UsedIds.AnswerIfRepeat(post.Actor, post.ClientId, said, work) is { } repeated)
        {
            return repeated with { Worth = _worths.GetValueOrDefault(repeated.Seq, Worth.Nothing) };
        }

        var refusal =
            post.Picture is not null || (post.Clip is not null && (isTopic || text.Length > 0)) ? CommonRefusals.Invalid
            : post.Clip is { Kind: not ClipKind.Voice } ? PostRefusals.Clip
            : text.Length == 0 && post.Clip is null ? PostRefusals.Empty
            : isTopic && PlainText.CodePoints(text) > CaseFile.MaxText ? CaseRefusals.Text
            : !isTopic && PlainText.CodePoints(text) > RoomLimits.TextCodePoints ? CommonRefusals.PostTooLong
            // A thread shows replies under what they answer, so nobody would find this one.
            : post.ReplyTo is { } target && Posting.IsHidden(target) ? PostRefusals.Target
            : Posting.ValidateTarget(post.ReplyTo)
                ?? Posting.SpendRateLimit(post.Actor.Member, slowSeconds: 0, officer, work.At);
        if (refusal is not null)
        {
            return new RoomAnswer(refusal, ClientId: post.ClientId);
        }

        var pairs = PairSet.Create(text);
        var worth = isTopic
            ? Worth.Nothing
            : ReflectionRules.Judge(post.Actor, post.Clip, pairs, article, _texts.Values.Concat(own.Texts));
        var entry = new Entry(
            work.NextSeq,
            EntryKind.Message,
            work.At,
            post.Actor.Member,
            post.Actor.Name,
            post.ClientId,
            post.ReplyTo,
            Text: text,
            Clip: post.Clip
        );
        _worths[entry.Seq] = worth;
        Write(work, entry);
        work.Add(
            new ReflectionWrite(
                entry.Seq,
                post.Actor.Member,
                ++own.Count,
                post.ReplyTo,
                _roots[entry.Seq],
                worth,
                work.At
            )
        );
        if (post.ReplyTo is { } to && Posting.AuthorOf(to) is { } answered && answered != post.Actor.Member)
        {
            work.Add(new PersonalCall(entry.Seq, post.Actor.Member, work.At, answered));
        }

        if (isTopic)
        {
            work.Add(new TopicReplied(work.At));
        }

        own.Texts.Add(pairs);
        if (EarnedBy(entry.Seq) is { } earned)
        {
            work.Add(new Award(post.Actor.Member, earned.Rule, earned.Source, work.At));
        }

        return new RoomAnswer(null, entry.Seq, entry.At, entry.ClientId, Worth: worth);
    }

    public void Write(UnitOfWork work, Entry entry)
    {
        work.Add(entry);
        Apply(entry);
        if (entry is { Kind: EntryKind.Hidden or EntryKind.Restored, Target: { } target })
        {
            Gone? gone =
                entry.Kind == EntryKind.Restored ? null
                : IsOwn(entry) ? Gone.TakenBack
                : Gone.Hidden;
            work.Add(new ReflectionGone(target, gone, entry.Seq));
        }
    }

    /// <summary>An entry that is committed already, or about to be.</summary>
    public void Apply(Entry entry)
    {
        Head = entry.Seq;
        Posting.Apply(entry);
        switch (entry)
        {
            case { Kind: EntryKind.Message }:
                _roots[entry.Seq] = entry.Target is { } to ? _roots[to] : entry.Seq;
                _texts[entry.Seq] = PairSet.Create(entry.Text ?? "");
                break;
            // Who takes something back may say it again, better.
            case { Kind: EntryKind.Hidden, Target: { } target } when IsOwn(entry):
                _texts.Remove(target);
                break;
            case { Kind: EntryKind.Restored, Target: { } target }:
                _restored[target] = entry.Seq;
                break;
        }
    }

    private bool IsOwn(Entry hidden) => Posting.AuthorOf(hidden.Target!.Value) == hidden.Author;
}
