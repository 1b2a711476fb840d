using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>Writing and judging in one running round. The room has checked that the person may take part.</summary>
internal sealed class RoundPlay(string gathering, int round, RoundBox box, Random random)
{
    private const int AlikeShown = 3;

    private readonly Dealer _dealer = new(box.Cards, random);
    private readonly OpinionRows _rows = new(gathering, round);

    public RoundBox Box => box;
    public bool IsWriting { get; set; }

    /// <summary>Half of each person's judgments are kept for opinions that are not written yet.</summary>
    public bool SavesJudgments { get; set; }
    public int Opinions => box.Cards.Count(static it => it.Text is not null);

    /// <param name="cannotWrite">Why this person may not write here, if so.</param>
    public RoomAnswer Decide(RoundMove move, Draft draft, Refusal? cannotWrite = null)
    {
        var player = box.PlayerOf(move.By.Member) ?? new RoundPlayer();
        var (tookPart, before) = (player.TookPart, StateOf(player));
        var refusal = move switch
        {
            GiveOpinion give => Give(player, give, cannotWrite, draft),
            JoinOpinion join => Join(player, join),
            WithdrawOpinion withdraw => Withdraw(player, withdraw, draft),
            JudgeOpinion judge => Judge(player, judge, draft.At),
            DealOpinion deal => Deal(player, deal.More, draft.At),
            _ => null,
        };
        if (refusal is not null)
        {
            return Refuse(refusal);
        }

        if (StateOf(player) != before)
        {
            box.Seat(move.By.Member, player);
            box.People += (player.TookPart ? 1 : 0) - (tookPart ? 1 : 0);
            Seal(draft);
        }

        var alike = move is LookAtRound { Typed.Length: > 0 } look ? Alike(look.Typed) : null;
        return Done with { At = draft.At, Hand = HandOf(player) with { Alike = alike } };
    }

    public void Seal(Draft draft) => draft.Set(_rows.SealName, box.Seal);

    /// <summary>
    /// Opinions come out together, so that somebody who sees a neighbour press 提交 does not know which one that was.
    /// </summary>
    public void Release(Draft draft, int atLeast)
    {
        var waiting = box.Cards.Where(static it => it is { IsReleased: false, Text: not null }).ToList();
        if (waiting.Count >= atLeast)
        {
            waiting.ForEach(static it => it.IsReleased = true);
            draft.Add(_rows.Release(batch: box.Cards.Count));
        }
    }

    private static (OpinionCard?, OpinionCard?, OpinionCard?, Stance) StateOf(RoundPlayer player) =>
        (player.Own, player.Dealt, player.Last, player.LastStance);

    private Refusal? Give(RoundPlayer player, GiveOpinion give, Refusal? cannotWrite, Draft draft)
    {
        if (!RequestId.IsValid(give.Key) || give.Key.Length < RoundLimits.MinKeyLength)
        {
            return RoundRefusals.Key;
        }

        var key = _rows.KeyOf(give.Key);
        if (box.Find($"{key:x16}") is { } known)
        {
            // Sent again: the answer shows what is stored, also if that has been withdrawn since.
            return known.Text is null || (known == player.Own && !player.HasJoined) ? null : Rulebook.Conflict;
        }

        var text = PlainText.Clean(give.Text);
        if ((cannotWrite ?? CheckWriting(player, text)) is { } refusal)
        {
            return refusal;
        }

        var card = box.Add(key);
        card.Text = text;
        (player.Own, player.HasJoined) = (card, false);
        player.Writes++;
        draft.Add(_rows.Insert(card, give.Named ? give.By.Member : null));
        Release(draft, RoundLimits.Crowd);
        return null;
    }

    private Refusal? CheckWriting(RoundPlayer player, string text) =>
        !IsWriting ? RoundRefusals.WritingOver
        : PlainText.CodePoints(text) is 0 or > RoundLimits.MaxOpinionLength ? RoundRefusals.Text
        : player.Own?.Text is not null ? RoundRefusals.OnlyOne
        : player.Writes >= RoundLimits.MaxWrites ? RoundRefusals.Rewritten
        : box.Cards.Count >= RoundLimits.MaxOpinions ? RoundRefusals.Full
        : null;

    private Refusal? Join(RoundPlayer player, JoinOpinion join)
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
            (player.Own, player.HasJoined) = (card, true);
            player.Hold(player.Dealt == card ? null : player.Dealt);
        }

        return refusal;
    }

    private Refusal? Withdraw(RoundPlayer player, WithdrawOpinion withdraw, Draft draft)
    {
        if (player.Own is not { } card || card.Id != withdraw.Opinion)
        {
            return null;
        }

        if (!player.HasJoined)
        {
            card.Text = null;
            draft.Add(_rows.Delete(card));
        }

        (player.Own, player.HasJoined) = (null, false);
        return null;
    }

    private Refusal? Judge(RoundPlayer player, JudgeOpinion judge, DateTimeOffset now)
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
            card.Counts[(int)player.LastStance]--;
            card.Counts[(int)(player.LastStance = judge.Stance)]++;
        }
        else if (card.IsInPlay && !player.HasSeen(card))
        {
            return RoundRefusals.NotDealt;
        }

        return Deal(player, judge.More, now);
    }

    private Refusal? Deal(RoundPlayer player, bool more, DateTimeOffset now)
    {
        if (player.Dealt is { IsInPlay: true })
        {
            return null;
        }

        var judged = more ? 0 : player.Seen.Length;
        var saves = IsWriting && SavesJudgments && judged >= RoundLimits.Hand / 2;
        player.Hold(
            judged >= RoundLimits.Hand
                ? null
                : _dealer.Unread(player, now) ?? (saves ? null : _dealer.Promising(player))
        );
        player.Dealt?.DealtAt = now;
        return null;
    }

    private OpinionText[] Alike(string typed)
    {
        var pairs = PairSet.Of(typed);
        return
        [
            .. box
                .Cards.Where(it => it.IsInPlay && it.Pairs.Shared(pairs) >= RoundLimits.PairsToOffer)
                .OrderByDescending(it => it.Pairs.Like(pairs))
                .Take(AlikeShown)
                .Select(static it => it.ToText()),
        ];
    }

    private RoundHand HandOf(RoundPlayer player)
    {
        var (opinions, unread, left) = (0, 0, 0);
        for (var i = 0; i < box.Cards.Count; i++)
        {
            var card = box.Cards[i];
            opinions += card.Text is null ? 0 : 1;
            if (player.MayJudge(card))
            {
                left++;
                unread += Dealer.IsUnread(card) ? 1 : 0;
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

    private static OwnOpinion? OwnOf(RoundPlayer player) =>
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
