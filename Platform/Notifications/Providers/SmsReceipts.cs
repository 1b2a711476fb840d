namespace Platform.Notifications;

/// <summary>Waits for the carrier's word on an SMS that its provider has taken.</summary>
internal static class SmsReceipts
{
    /// <summary>An operator is waiting for the answer, and so is a proxy.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(1);

    /// <summary>Without a receipt the SMS still counts as sent, and the error says why there is none.</summary>
    public static async Task<SmsResult> Await(ISmsSender sender, string id, string phone, TimeProvider clock)
    {
        var (sentAt, began) = (clock.GetUtcNow(), clock.GetTimestamp());
        try
        {
            while (true)
            {
                if (await sender.Receipt(id, phone, sentAt) is { } receipt)
                {
                    return receipt;
                }

                if (clock.GetElapsedTime(began) >= Patience)
                {
                    return new SmsResult(Outcome.Sent, SmsErrors.NoReceipt);
                }

                await Task.Delay(Again, clock);
            }
        }
        catch (SmsRefusedException refused)
        {
            return new SmsResult(Outcome.Sent, SmsErrors.ReceiptUnread(refused.Error));
        }
        catch (Exception fault) when (ISmsSender.IsUnanswered(fault))
        {
            return new SmsResult(Outcome.Sent, SmsErrors.ReceiptUnread(ProviderError.Unanswered(fault)));
        }
    }
}
