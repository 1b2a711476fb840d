using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The rules of writing, joining and judging opinions in one running round. It changes the round's secret state in
/// <see cref="RoundSecrets"/> and adds the database writes to the turn's <see cref="UnitOfWork"/>. The caller has checked that
/// the member may take part.
/// </summary>
internal sealed class RoundPlay(string gathering, int round, RoundSecrets box, Random random)
{
    private const int AlikeShown = 3;

    private readonly OpinionDealer _dealer = new(box.Cards, random);
    private readonly OpinionRows _rows = new(gathering, round);

    public RoundSecrets Box => box;
    public bool IsWriting { get; set; }

    /// <summary>Half of each person's judgments are kept for opinions that are not written yet.</summary>
    public bool SavesJudgments { get; set; }

    /// <summary>How many people in the room could write.</summary>
    public int Writers { get; set; } = int.MaxValue;
    public int Opinions => box.Cards.Count(static it => it.Text is not null);

    /// <param name="cannotWrite">The refusal to give if the member tries to write, such as for a muted member.</param>
    public RoomAnswer Decide(RoundMove move, UnitOfWork work, Refusal? cannotWrite = null)
    {
        var player = box.FindParticipant(move.Actor.Member) ?? new RoundParticipant();
        var (tookPart, before) = (player.TookPart, StateOf(player));
        var refusal = move switch
        {
            GiveOpinion give => Give(player, give, cannotWrite, work),
            JoinOpinion join => Join(player, join),
            WithdrawOpinion withdraw => Withdraw(player, withdraw, work),
            JudgeOpinion judge => Judge(player, judge, work.At),
            DealOpinion deal => Deal(player, deal.More, work.At),
            _ => null,
        };
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        if (StateOf(player) != before)
        {
            box.SetParticipant(move.Actor.Member, player);
            box.People += (player.TookPart ? 1 : 0) - (tookPart ? 1 : 0);
            Seal(work);
        }

        var alike = move is ViewRound { Typed.Length: > 0 } look ? FindSimilar(look.Typed) : null;
        return Done with { At = work.At, Hand = HandOf(player) with { Alike = alike } };
    }

    /// <summary>Has the round's state stored, encrypted, when the turn commits.</summary>
    public void Seal(UnitOfWork work) => work.Set(_rows.SealName, box.Seal);

    /// <summary>
    /// Unsigned opinions are released in batches, so that somebody who sees a neighbour submit one does not learn which
    /// it was. Signed ones hide nobody, and so do not count towards the batch.
    /// </summary>
    private void ReleaseFullBatch(UnitOfWork work)
    {
        if (box.Cards.Count(static it => it is { IsWaiting: true, Author: null }) >= RoundLimits.MinAnonymousGroup)
        {
            ReleaseAll(work);
        }
    }

    /// <summary>
    /// Releases every waiting opinion. A signed one loses its signature if the name would leave too few possible
    /// authors for the unsigned ones.
    /// </summary>
    public void ReleaseAll(UnitOfWork work)
    {
        var unsigned = box.Cards.Count(static it => it is { Text: not null, Author: null });
        foreach (
            var card in box.Cards.Where(static it => it.IsWaiting).OrderBy(static it => it.Id, StringComparer.Ordinal)
        )
        {
            card.Author = unsigned is > 0 and < RoundLimits.MinPossibleAuthors ? null : card.Author;
            Release(card, work);
        }

        Seal(work);
    }

    private static (OpinionCard?, OpinionCard?, OpinionCard?, Stance) StateOf(RoundParticipant player) =>
        (player.Own, player.Dealt, player.Last, player.LastStance);

    private void Release(OpinionCard card, UnitOfWork work)
    {
        card.IsReleased = true;
        work.Add(_rows.Insert(card, batch: box.Cards.Count));
    }

    private Refusal? Give(RoundParticipant player, GiveOpinion give, Refusal? cannotWrite, UnitOfWork work)
    {
        if (!RequestId.IsValid(give.Key) || give.Key.Length < RoundLimits.MinKeyLength)
        {
            return RoundRefusals.Key;
        }

        var key = _rows.KeyOf(give.Key);
        if (box.Find($"{key:x16}") is { } known)
        {
            // This is a retry. The answer shows what is stored, even if the opinion has been withdrawn since.
            var hasAuthor = known.Text is not null && known.Owners > known.Joined;
            return !hasAuthor || (known == player.Own && !player.HasJoined) ? null : CommonRefusals.Conflict;
        }

        var text = PlainText.Clean(give.Text);
        if ((cannotWrite ?? CheckWriting(player, text)) is { } refusal)
        {
            return refusal;
        }

        var wording = Folded.Wording(text);
        var equal = box.Cards.FirstOrDefault(it => it.Text is not null && it.Wording == wording);
        // If the same text exists, the member joins it. The new card then stays empty, and only serves to recognise a
        // retry.
        var card = box.Add(key);
        player.Writes++;
        if (equal is not null)
        {
            JoinAndAgree(player, equal);
            return null;
        }

        (card.Text, card.Author) = (text, give.Named ? give.Actor.Member : null);
        player.Adopt(card);
        if (!give.Named)
        {
            ReleaseFullBatch(work);
        }
        else if (Writers - box.Cards.Count(static it => it.Author is not null) >= RoundLimits.MinPossibleAuthors)
        {
            Release(card, work);
        }

        return null;
    }

    private Refusal? CheckWriting(RoundParticipant player, string text) =>
        !IsWriting ? RoundRefusals.WritingOver
        : PlainText.CodePoints(text) is 0 or > RoundLimits.MaxOpinionLength ? RoundRefusals.Text
        : player.Own?.Text is not null ? RoundRefusals.OnlyOne
        : player.Writes >= RoundLimits.MaxWrites ? RoundRefusals.Rewritten
        : box.Cards.Count >= RoundLimits.MaxOpinions ? RoundRefusals.Full
        : null;

    private Refusal? Join(RoundParticipant player, JoinOpinion join)
    {
        var card = box.Find(join.Opinion);
        if (card is not null && card == player.Own)
        {
            return null;
        }

        var refusal =
            !IsWriting ? RoundRefusals.WritingOver
            : card is not { IsInPlay: true } ? RoundRefusals.Gone
            : player.Own?.Text is not null ? RoundRefusals.OnlyOne
            : null;
        if (refusal is null)
        {
            JoinAndAgree(player, card!);
        }

        return refusal;
    }

    /// <summary>Joining is agreement. It replaces the person's judgment of that opinion, if that can still be changed.</summary>
    private static void JoinAndAgree(RoundParticipant player, OpinionCard card)
    {
        player.Adopt(card, joins: true);
        player.Hold(player.Dealt == card ? null : player.Dealt);
        if (player.Last == card)
        {
            ChangeLast(player, Stance.Agree);
            player.Last = null;
        }
    }

    private static void ChangeLast(RoundParticipant player, Stance stance)
    {
        player.Last!.Counts[(int)player.LastStance]--;
        player.Last.Counts[(int)(player.LastStance = stance)]++;
    }

    private Refusal? Withdraw(RoundParticipant player, WithdrawOpinion withdraw, UnitOfWork work)
    {
        if (player.Own is not { } card || card.Id != withdraw.Opinion)
        {
            return null;
        }

        var wasSigned = !player.HasJoined && card.Author is not null;
        player.Adopt(null);
        if (card.Owners == 0)
        {
            (card.Text, card.Author) = (null, null);
            work.Add(_rows.Delete(card.Id));
        }
        else if (wasSigned)
        {
            // It stays for those who joined it.
            card.Author = null;
            work.Add(_rows.Unsign(card));
        }

        return null;
    }

    private Refusal? Judge(RoundParticipant player, JudgeOpinion judge, DateTimeOffset now)
    {
        if (!Enum.IsDefined(judge.Stance) || box.Find(judge.Opinion) is not { } card)
        {
            return RoundRefusals.NotDealt;
        }

        if (card == player.Dealt)
        {
            player.Hold(null);
            player.See(card);
            card.Counts[(int)judge.Stance]++;
            (player.Last, player.LastStance) = (card, judge.Stance);
        }
        else if (card == player.Last)
        {
            ChangeLast(player, judge.Stance);
        }
        else if (card.IsInPlay && !player.HasSeen(card))
        {
            return RoundRefusals.NotDealt;
        }

        return Deal(player, judge.More, now);
    }

    private Refusal? Deal(RoundParticipant player, bool more, DateTimeOffset now)
    {
        if (player.Dealt is { IsInPlay: true })
        {
            return null;
        }

        var judged = more ? 0 : player.Seen.Length;
        var saves = IsWriting && SavesJudgments && judged >= RoundLimits.TargetJudgments / 2;
        player.Hold(
            judged >= RoundLimits.TargetJudgments
                ? null
                : _dealer.PickUnread(player, now) ?? (saves ? null : _dealer.PickPromising(player))
        );
        player.Dealt?.DealtAt = now;
        return null;
    }

    private OpinionText[] FindSimilar(string typed)
    {
        var pairs = PairSet.Create(typed);
        return
        [
            .. box
                .Cards.Where(it => it.IsInPlay && it.Pairs.Shared(pairs) >= RoundLimits.PairsToOffer)
                .OrderByDescending(it => it.Pairs.Like(pairs))
                .Take(AlikeShown)
                .Select(static it => it.ToText()),
        ];
    }

    private RoundHand HandOf(RoundParticipant player)
    {
        var (opinions, unread, left) = (0, 0, 0);
        for (var i = 0; i < box.Cards.Count; i++)
        {
            var card = box.Cards[i];
            opinions += card.Text is null ? 0 : 1;
            if (player.MayJudge(card))
            {
                left++;
                unread += OpinionDealer.IsUnread(card) ? 1 : 0;
            }
        }

        return new RoundHand(
            box.People,
            opinions,
            player.Seen.Length,
            OwnOf(player),
            player.Dealt is { IsInPlay: true } next ? next.ToText() : null,
            player.Last is { IsInPlay: true } last ? last.ToText() : null,
            unread,
            left
        );
    }

    private static OwnOpinion? OwnOf(RoundParticipant player) =>
        player.Own is { } own
            ? new OwnOpinion(
                own.Id,
                own.IsHidden && player.HasJoined ? "" : own.Text ?? "",
                player.HasJoined,
                own.IsHidden,
                Withdrawn: own.Text is null
            )
            : null;
}
