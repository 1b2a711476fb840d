using System.Diagnostics;

namespace Bench.Fuzz;

/// <summary>One target under mutated inputs.</summary>
public static class FuzzRun
{
    /// <summary>An input that takes longer is a fault, like one that throws.</summary>
    public static readonly TimeSpan MaxInput = TimeSpan.FromSeconds(1);

    /// <summary>What went wrong with which input; null where all went well.</summary>
    public sealed record Failure(string Target, int Seed, long Round, byte[] Input, string Fault)
    {
        public override string ToString() =>
            $"{Target}, seed {Seed}, input {Round}: {Fault}\n{Convert.ToBase64String(Input)}";
    }

    /// <summary>
    /// Tries the corpus and then mutations of it as long as <paramref name="goOn"/> says so of the rounds done.
    /// </summary>
    public static (long Rounds, Failure? Failure) Run(Target target, int seed, Func<long, bool> goOn, bool timed = true)
    {
        var corpus = Corpus.Of(target.Name);
        var mutator = new Mutator(corpus, seed);
        var round = 0L;
        for (; goOn(round); round++)
        {
            var input = round < corpus.Count ? corpus[(int)round] : mutator.Next();
            try
            {
                // A pause of the whole process hits an input once. A slow input is slow again.
                if (IsSlow(target, input) && timed && IsSlow(target, input))
                {
                    return (round, new Failure(target.Name, seed, round, input, "too slow"));
                }
            }
            catch (Exception fault)
            {
                return (
                    round,
                    new Failure(target.Name, seed, round, input, $"{fault.GetType().Name}: {fault.Message}")
                );
            }
        }

        return (round, null);
    }

    private static bool IsSlow(Target target, byte[] input)
    {
        var started = Stopwatch.GetTimestamp();
        target.Try(input);
        return Stopwatch.GetElapsedTime(started) > MaxInput;
    }
}
