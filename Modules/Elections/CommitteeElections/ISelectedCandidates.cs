namespace Modules.Elections;

/// <summary>The names of those whom a selection has chosen to stand for secretary at a node's next election.</summary>
public interface ISelectedCandidates
{
    Task<IReadOnlyList<string>> Standing(string node);
}
