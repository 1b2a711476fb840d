namespace Grains.Gatherings;

/// <summary>The numbers of 大家说. docs/guide/discussion.md gives their reasons.</summary>
public static class RoundLimits
{
    public const int MaxQuestionLength = 100;
    public const int MaxOpinionLength = 140;
    public const int MaxReplyLength = 500;
    public const int DefaultMinutes = 5;
    public const int MaxMinutes = 30;
    public const int MaxRounds = 20;

    /// <summary>The part of a round's time in which opinions are written.</summary>
    public const double WritingShare = 0.6;

    /// <summary>How often a person can write in one round, having withdrawn the opinion before.</summary>
    public const int MaxWrites = 3;

    /// <summary>The seal numbers opinions in two bytes.</summary>
    public const int MaxOpinions = 60_000;

    /// <summary>A shorter key could be guessed, and another could dispute in the author's place.</summary>
    public const int MinKeyLength = 16;

    /// <summary>Each person is asked for so many judgments, and each opinion gets so many first.</summary>
    public const int Hand = 10;

    /// <summary>Opinions that the record always holds.</summary>
    public const int Leading = 10;

    /// <summary>Fewer judgments show no counts, fewer judges give no order, and unsigned opinions come out at least so many at a time.</summary>
    public const int Crowd = RoomLimits.MinBallots;

    /// <summary>Signatures must leave so many who could have written an unsigned opinion. Of two, the other one would know.</summary>
    public const int MinPossibleAuthors = 3;

    /// <summary>Pairs of characters in common from which a writer is offered an opinion: 末班车 has two.</summary>
    public const int PairsToOffer = 2;

    /// <summary>The chair is shown all that are alike, not the best three, so it takes more, and this share of all pairs.</summary>
    public const int PairsToMerge = 3;
    public const double LikenessToMerge = 0.05;
}
