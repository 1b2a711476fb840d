namespace Platform.Core;

/// <summary>The journal has refused a grain's state. Orleans lets a storage provider say so only by throwing.</summary>
public sealed class StateNotStoredException(Refusal refusal) : Exception($"The state was not stored: {refusal.Rule}")
{
    public Refusal Refusal => refusal;
}
